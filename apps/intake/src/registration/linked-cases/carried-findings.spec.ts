import { randomUUID } from 'node:crypto';
import { ArrivalConfirmed, ArrivalMissed, ConcernRaised, FollowUpOverdue, FollowUpRecorded, messageOf } from '@safeguard/contracts';
import { Portions } from '@safeguard/platform';
import { SIGNED, until, testNow } from '@safeguard/testing';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { act, addEvidence, addPerson, approve, dayFromNow, OMAR } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import {
  WITHDRAWAL_BY_AUTHORITY,
  identify,
  intake,
  newToken,
  partyOf,
  REASONS,
  register,
  review,
  setUpLinkedCases,
  somebody,
  view,
} from '../../../test/linked-cases-setup.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';

setUpLinkedCases();

async function suspendedFor({ returnId }: CaseFile): Promise<string[]> {
  const { rows } = await intake.outside.query('SELECT causes FROM approval_suspension WHERE return_id = $1', [returnId]);
  return rows.flatMap(({ causes }) => causes as string[]);
}

test('carries a consent refusal and its cooling-off to a new case', async () => {
  const registeredAgain = async (given?: Parameters<ActingIntake['given']>[0]): Promise<CaseFile> => {
    const token = newToken();
    const first = await identify(intake.acts, await intake.given(), token);
    await intake.act('olga.officer', first, 'withdrawal', { by: 'person', reasons: 'She has changed her mind and stays.' });
    return identify(intake.acts, await intake.given(given), token);
  };
  await expect(approve(intake.acts, await registeredAgain({ ownWish: false }))).rejects.toThrow(/not cleared: .*T-09/);
  const willing = await registeredAgain();
  await expect(approve(intake.acts, willing)).rejects.toThrow(/not cleared: .*SG-23/);
  expect(await view(willing)).toMatchObject({ turn: { about: 'consent', codes: ['SG-23', 'consent-anew'] } });
  const refusal = await intake.act('omar.officer', willing, 'decision', APPROVE);
  expect(refusal.body).toMatchObject({ status: 409, obstacles: [{ code: 'SG-23' }, { code: 'consent-anew' }] });

  const { rows } = await intake.acts.query(`SELECT person_ref FROM person WHERE return_id = $1 AND role = 'principal'`, [willing.returnId]);
  await intake.outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, valid_until, persons, act_id)
     VALUES ($1, gen_random_uuid(), 1, 'EV-12', 'favourable', 'issued', 'counsellor', guard_now()::date + 1, guard_now()::date + 60, $2, $3)`,
    [willing.returnId, [rows[0].person_ref], await act(intake.acts, willing.returnId, 'add-evidence')],
  );
  // Evidence counts only from its date.
  await expect(approve(intake.acts, willing)).rejects.toThrow(/not cleared: .*SG-23/);
  await intake.clock.advance({ days: 1 });
  await expect(approve(intake.acts, willing)).resolves.toEqual(expect.any(String));
  await intake.clock.moveTo(testNow());
});

test.each(['ends another plan', 'signs it on another file', 'signs it on this file'])(
  'post-dated consent does not answer the refusal of a person who then %s',
  async (how) => {
    const token = newToken();
    const other = await identify(intake.acts, await intake.given(), token);
    const file = await identify(intake.acts, await intake.given(), token);
    await fileConsentEvidence(file, 'favourable', dayFromNow(1), []);
    if (how === 'ends another plan')
      await intake.act('olga.officer', other, 'withdrawal', { by: 'person', reasons: 'She stays, she said.' });
    else await fileConsentEvidence(how === 'signs it on this file' ? file : other, 'adverse', dayFromNow(0), []);
    await intake.clock.advance({ days: 1 });
    const byTheOld = await consentBlocksOf(file);
    await fileConsentEvidence(file, 'favourable', dayFromNow(1), []);
    const byTheNew = await consentBlocksOf(file);
    await intake.clock.moveTo(testNow());
    expect([byTheOld, byTheNew]).toEqual([['SG-23'], []]);
  },
);

test('applies a consent refusal to the same person’s approved cases only', async () => {
  const withdraw = (file: CaseFile) =>
    intake.act('olga.officer', file, 'withdrawal', { by: 'person', reasons: 'She has changed her mind and stays.' });
  for (const isOlder of [true, false]) {
    const token = newToken();
    const older = await identify(intake.acts, await intake.given(), token);
    if (isOlder) await approve(intake.acts, older);
    const newer = await identify(intake.acts, await intake.given(), token);
    if (!isOlder) {
      const [{ fileRef }] = (await view(newer)).relatedFiles;
      await review('sara.senior', newer, [{ fileRef, outcome: 'open' }]);
      await approve(intake.acts, newer, [OMAR]);
    }
    const [approved, ended] = isOlder ? [older, newer] : [newer, older];
    await withdraw(ended);
    expect(await intake.stateOf(approved)).toBe('suspended');
  }

  // Anna was entered on Berta's case by mistake and removed again.
  const [anna, berta] = [newToken(), newToken()];
  const file = await identify(intake.acts, await intake.given(), anna);
  await intake.outside.query('UPDATE person SET left_at = guard_now() WHERE return_id = $1', [file.returnId]);
  await intake.outside.query(
    `WITH b AS (INSERT INTO person (person_ref, return_id, role, added_at) VALUES (gen_random_uuid(), $1, 'principal', guard_now()) RETURNING person_ref)
     INSERT INTO person_token (token, return_id, person_ref, identifying) SELECT $2, $1, person_ref, true FROM b`,
    [file.returnId, berta],
  );
  await withdraw(file);
  const own = await identify(intake.acts, await intake.given(), anna);
  await expect(approve(intake.acts, own)).resolves.toEqual(expect.any(String));
});

/** Creates a case from which a companion is removed after `found` has recorded something about them. */
async function withRemovedCompanion(token: number, found: (file: CaseFile, personRef: string) => Promise<unknown>): Promise<CaseFile> {
  const file = await identify(intake.acts, await intake.given(), newToken());
  const personRef = await addPerson(intake.acts, file, token);
  await found(file, personRef);
  await intake.acts.query('UPDATE person SET left_at = guard_now() WHERE person_ref = $1', [personRef]);
  return file;
}
const unfit = (file: CaseFile, personRef?: string) =>
  intake.act('olga.officer', file, 'rechecks', { kind: 'fitness', outcome: 'fails', personRef });

describe('a failed pre-departure check on an unapproved case', () => {
  const fails = async (file: CaseFile, kind: string): Promise<void> => {
    expect((await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'fails' })).body.state).toBe('blocked');
  };
  async function registeredAgainAfter(kind: string): Promise<CaseFile> {
    const token = newToken();
    const first = await identify(intake.acts, await intake.given(), token);
    await fails(first, kind);
    await intake.act('olga.officer', first, 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
    return identify(intake.acts, await intake.given(), token);
  }

  test.each([
    ['fitness', ['same-person']],
    ['litigation', ['same-person']],
    // A failed check of the plan applies only to that plan, so it does not hold the next case.
    ['papers-and-plan', []],
  ])('for %s holds the next case with %j', async (kind, halts) => {
    expect((await view(await registeredAgainAfter(kind))).halts).toEqual(halts);
  });

  test('cannot be retracted by the next case’s signatory', async () => {
    const token = newToken();
    const first = await identify(intake.acts, await intake.given(), token);
    const { actId } = (await intake.act('olga.officer', first, 'rechecks', { kind: 'fitness', outcome: 'fails' })).body;
    expect((await intake.act('sara.senior', first, 'retraction', { actId, reason: 'wrong-case', explanation: REASONS })).status).toBe(200);
    await intake.act('olga.officer', first, 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
    const file = await identify(intake.acts, await intake.given(), token);
    expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body.type).toBe('/problems/separation-of-duties');
    expect((await intake.act('selim.senior', file, 'decision', APPROVE)).body.state).toBe('approved');
  });

  test('suspends an approved linked case', async () => {
    const token = newToken();
    const first = await identify(intake.acts, await intake.given(), token);
    const file = await identify(intake.acts, await intake.given(), token);
    const [{ fileRef }] = (await view(file)).relatedFiles;
    await review('sara.senior', file, [{ fileRef, outcome: 'open' }]);
    expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body.state).toBe('approved');
    await fails(first, 'fitness');
    expect(await intake.stateOf(file)).toBe('suspended');
  });

  test('holds the case only once a removed companion who failed the check is added again', async () => {
    const token = newToken();
    const file = await withRemovedCompanion(token, unfit);
    expect((await view(file)).state).toBe('ready-for-decision');
    const again = await addPerson(intake.acts, file, token);
    expect((await view(file)).reasons).toContain('look-failed');
    await expect(approve(intake.acts, file)).rejects.toThrow(/look-failed/);
    await addEvidence(intake, file, 'EV-17', { persons: [again] });
    expect((await view(file)).reasons).not.toContain('look-failed');
  });

  test.each(['on file', 'erased'])('of a companion, %s, follows them when they become the principal', async (former) => {
    const token = newToken();
    const file = await withRemovedCompanion(token, unfit);
    if (former === 'erased') {
      const { rows } = await intake.outside.query('SELECT person_ref FROM person_token WHERE token = $1', [token]);
      await intake.post('dina.dpo', `/api/returns/${file.caseRef}/erasure`, { reasons: 'She has asked.', personRef: rows[0].person_ref });
      await intake.app.get(ErasureService).eraseDue(new Portions());
    }
    await intake.acts.query('UPDATE person SET left_at = guard_now() WHERE return_id = $1 AND left_at IS NULL', [file.returnId]);
    await intake.acts.query(
      `WITH she AS (INSERT INTO person (person_ref, return_id, role, added_at) VALUES ($1, $2, 'principal', guard_now()))
       INSERT INTO person_token (token, return_id, person_ref, identifying) VALUES ($3, $2, $1, true)`,
      [randomUUID(), file.returnId, token],
    );
    await expect(approve(intake.acts, file)).rejects.toThrow(/look-failed/);
  });

  test.each([
    ['by name', unfit],
    ['without saying of whom', (file: CaseFile) => unfit(file)],
  ])('of a removed companion, %s, holds their own case', async (_, found) => {
    const token = newToken();
    const first = await withRemovedCompanion(token, found);
    const { rows } = await intake.outside.query('SELECT person_ref FROM person WHERE return_id = $1 AND left_at IS NULL', [first.returnId]);
    await addEvidence(intake, first, 'EV-17', { persons: [rows[0].person_ref] });
    expect((await intake.act('olga.officer', first, 'withdrawal', WITHDRAWAL_BY_AUTHORITY, { revision: 2 })).status).toBe(200);
    expect((await view(await identify(intake.acts, await intake.given(), token))).halts).toEqual(['same-person']);
  });
});

test('a court’s interim measure puts a linked case on hold once, even if the case with the measure has ended', async () => {
  const persons = [{ identity: somebody() }];
  const [first, second] = [await register({ persons }), await register({ persons })];
  await review('sara.senior', second, (await view(second)).relatedFiles);
  const reviseFacts = (facts: object, revision: number) =>
    intake.send('patch', 'olga.officer', `/api/returns/${first.caseRef}`, { facts }, { revision });
  await reviseFacts({ interimMeasure: 'yes' }, 1);
  expect(await view(second)).toMatchObject({ halts: ['same-person'], relatedFiles: [{ outcome: 'suspended', named: false }] });
  await review('selim.senior', second, (await view(second)).relatedFiles);
  await reviseFacts({ otherDebts: 'yes' }, 2);
  expect((await view(second)).halts).toEqual([]);
  await intake.act('olga.officer', second, 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  await intake.act('olga.officer', first, 'withdrawal', WITHDRAWAL_BY_AUTHORITY, { revision: 3 });
  expect((await view(await register({ persons }))).halts).toEqual(['same-person']);
});

test.each([
  [{ asylumStatus: 'wishes-to-claim' }, ['same-person']],
  [{ asylumStatus: 'protected' }, ['same-person']],
  [{ realRiskOfHarm: 'yes' }, ['same-person']],
  [{ identificationStatus: 'reasonable-grounds' }, ['same-person']],
  [{ reflectionStatus: 'running' }, ['same-person']],
  [{ travelFitness: 'unfit' }, ['same-person']],
  [{ debtOutstanding: 'no' }, []],
])('carries bars over from an ended case: %j holds the next by %j', async (facts, halts) => {
  const persons = [{ identity: somebody() }];
  await intake.act('olga.officer', await register({ persons, facts }), 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  expect((await view(await register({ persons }))).halts).toEqual(halts);
});

test.each([
  ['no', 'olga.officer', ['same-person']],
  ['yes', 'olga.officer', []],
  ['unknown', 'olga.officer', []],
  // Another authority gets no hold, because it could probe the first case's contents by trying values.
  ['no', 'oskar.officer', []],
] as const)('carries threats over: a next case that says %s, by %s, is held by %j', async (threatsReceived, user, halts) => {
  const persons = [{ identity: somebody() }];
  await intake.act('olga.officer', await register({ persons, facts: { threatsReceived: 'yes' } }), 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  const { caseRef } = (await intake.post(user, '/api/returns', { persons, facts: { threatsReceived } })).body;
  expect((await intake.get(user, `/api/returns/${caseRef as string}`)).body.halts).toEqual(halts);
});

test.each(['yes', 'unknown'])('holds a linked case that says %s each time threats recur', async (threatsReceived) => {
  const body = { persons: [{ identity: somebody() }], facts: { threatsReceived: 'yes' } };
  const [one, other] = [await register(body), await register({ ...body, facts: { threatsReceived } })];
  for (const revision of [1, 2]) {
    await review('sara.senior', other, (await view(other)).relatedFiles);
    expect((await view(other)).halts).toEqual([]);
    await intake.send('patch', 'olga.officer', `/api/returns/${one.caseRef}`, { happenedAgain: ['threatsReceived'] }, { revision });
    expect((await view(other)).halts).toEqual(['same-person']);
  }
});

test.each([
  [{ pregnancy: 'late' }, { pregnancy: 'early' }],
  [{ shareWithPartner: 'no' }, { shareWithPartner: 'yes' }],
  [{ lgbti: 'yes' }, {}],
  [{ detained: 'yes' }, { detained: 'no' }],
  [{ entryBan: 'yes' }, { entryBan: 'no' }],
  [{ familySupport: 'none' }, { familySupport: 'supportive' }],
])('%j on an ended case holds a next case that says %j', async (before, facts) => {
  const persons = [{ identity: somebody() }];
  await intake.act('olga.officer', await register({ persons, facts: before }), 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  expect((await view(await register({ persons, facts }))).halts).toEqual(['same-person']);
});

test.each([
  [[], 'olga.officer', ['same-person']],
  [['AL-02', 'AL-11'], 'olga.officer', []],
  // Another authority gets no hold, because it could discover the place by trying values.
  [[], 'oskar.officer', []],
] as const)('carries a place of risk over: a next case with %j, by %s, is held by %j', async (places, user, halts) => {
  const persons = [{ identity: somebody() }];
  await intake.act('olga.officer', await register({ persons, placesOfRisk: [{ place: 'AL-11' }] }), 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  const { caseRef } = (await intake.post(user, '/api/returns', { persons, placesOfRisk: places.map((place) => ({ place })) })).body;
  const { body: next } = await intake.get(user, `/api/returns/${caseRef as string}`);
  expect(next.halts).toEqual(halts);
  if (halts.length === 0) return;
  await review('sara.senior', next, next.relatedFiles);
  expect((await view(next)).halts).toEqual([]);
});

test.each([
  [{ threatsReceived: 'yes' }, 30, 30, ['same-person']],
  [{ threatsReceived: 'no' }, 30, 30, []],
  [{}, 15, 25, ['same-person']],
  [{}, 15, 15, []],
])('an ended case with %j at age %i holds the person as a companion at %i by %j', async (facts, then, now, halts) => {
  const numbers = [{ kind: 'passport', number: `B${String(1_000_000 + newToken())}` }];
  const aged = (years: number) => ({ numbers, birthDate: dayFromNow(-366 * years) });
  await intake.act('olga.officer', await register({ persons: [{ identity: aged(then) }], facts }), 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  const his = await register({ persons: [{}, { role: 'accompanying', identity: aged(now) }] });
  expect((await view(his)).halts).toEqual(halts);
});

test.each([
  ['representative', 'olga.officer', ['same-person']],
  ['guardian', 'olga.officer', ['same-person']],
  // Any officer may revoke a counsellor's access, so a next case without the counsellor needs no review.
  ['counsellor', 'olga.officer', []],
  ['representative', 'oskar.officer', []],
] as const)('a %s on an ended case holds a next case by %s with %j', async (role, user, halts) => {
  const persons = [{ identity: somebody() }];
  const first = await register({ persons });
  expect((await intake.act('olga.officer', first, 'access', { userId: 'https://id.example|hers', role }, {})).status).toBe(201);
  await intake.act('olga.officer', first, 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  const { caseRef } = (await intake.post(user, '/api/returns', { persons })).body;
  expect((await intake.get(user, `/api/returns/${caseRef as string}`)).body.halts).toEqual(halts);
});

test('a lawyer on a case does not affect the case of a removed companion or of a person who only shares a number', async () => {
  const numbers = [{ kind: 'passport', number: `FE1234${String(newToken())}` }];
  const named = (full: string) => ({ persons: [{ identity: { names: [{ full }], numbers } }] });
  const [companionPatch, token] = [await register(named('Halyna Vyhadana')), newToken()];
  const companion = await addPerson(intake.acts, companionPatch, token);
  const [removed, husband] = [await identify(intake.acts, await intake.given(), token), await register(named('Taras Vyhadanyi'))];
  await intake.outside.query('UPDATE person SET left_at = guard_now() WHERE person_ref = $1', [companion]);
  await intake.act('olga.officer', companionPatch, 'access', { userId: 'https://id.example|hers', role: 'representative' }, {});
  expect((await view(husband)).relatedFiles).toMatchObject([{ outcome: 'open' }]);
  const withMiddleName = await view(await register(named('Halyna Ivanivna Vyhadana')));
  expect(withMiddleName.relatedFiles).toContainEqual(expect.objectContaining({ caseRef: companionPatch.caseRef, outcome: 'suspended' }));
  await intake.act('olga.officer', companionPatch, 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  expect((await view(await register(named('Halyna Vyhadana')))).relatedFiles).toContainEqual(
    expect.objectContaining({ outcome: 'suspended' }),
  );
  expect((await view(removed)).relatedFiles).toMatchObject([{ outcome: null }]);
});

test('keeps the effect of an upheld objection on the next case', async () => {
  const names = [{ full: 'Zlata Upheld' }];
  const planned = { persons: [{ identity: { names, birthDate: '1999-03-04' } }], facts: { destinationCountry: 'AL' } };
  const first = await register(planned);
  const { objectionId } = (
    await intake.act('mona.monitor', first, 'objections', { grounds: 'The person told us of threats that the file does not hold.' }, {})
  ).body;
  const resolve = (body: object) => intake.post('sara.senior', `/api/objections/${objectionId}/resolution`, { ...body, reasons: REASONS });
  await resolve({ outcome: 'upheld', about: ['destinationCountry'] });
  await intake.send('patch', 'olga.officer', `/api/returns/${first.caseRef}`, { facts: { destinationCountry: 'MD' } }, { revision: 1 });
  expect((await resolve({ outcome: 'answered' })).status).toBe(200);
  expect((await intake.act('olga.officer', first, 'withdrawal', WITHDRAWAL_BY_AUTHORITY, { revision: 2 })).status).toBe(200);
  for (const next of [{ ...planned, persons: [{ identity: { names } }] }, planned])
    expect((await view(await register(next))).halts).toEqual(['same-person']);
});

describe('partner reports after a first return', () => {
  const about = ({ caseRef }: CaseFile, version: number) => ({ caseRef, version, partnerId: randomUUID(), at: testNow().toISOString() });
  const arrived = (file: CaseFile, condition: 'safe' | 'concern' = 'safe') =>
    messageOf(ArrivalConfirmed, { ...about(file, 2), condition, handoverAccepted: true });
  const harmed = (file: CaseFile) => messageOf(ConcernRaised, { ...about(file, 3), organisation: 'ngo-harbour', safety: 'harmed' });
  const missed = (file: CaseFile, version = 1) => messageOf(ArrivalMissed, { ...about(file, version), cause: 'not-met' });
  const visited = (file: CaseFile, adverse: boolean, stopped = false) =>
    messageOf(FollowUpRecorded, { ...about(file, 3), followUpId: randomUUID(), month: 1, adverse, last: false, stopped });
  const overdue = (file: CaseFile, version: number, secondInARow: boolean) =>
    messageOf(FollowUpOverdue, { ...about(file, version), followUpId: randomUUID(), dueAt: testNow().toISOString(), secondInARow });
  async function reports(file: CaseFile, messages: readonly object[]): Promise<void> {
    const before = await intake.count('arrival_event', file);
    for (const message of messages) await intake.partner.publish(message);
    await until(async () => (await intake.count('arrival_event', file)) === before + messages.length);
  }
  const returned = async (token: number) => leaves(await identify(intake.acts, await intake.given(), token));
  async function leaves(file: CaseFile): Promise<CaseFile> {
    const left = await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'partner', account: REASONS });
    expect(left.body).toMatchObject({ state: 'departed-outside' });
    return file;
  }

  test.each<[string, (file: CaseFile) => object[], string[]]>([
    ['a report that the person was harmed', (file) => [arrived(file), harmed(file)], ['same-person']],
    ['a concern on arrival', (file) => [arrived(file, 'concern')], ['same-person']],
    ['an adverse visit', (file) => [arrived(file), visited(file, true)], ['same-person']],
    ['a report that the person was never met', (file) => [missed(file)], ['same-person']],
    ['nothing, once', (file) => [arrived(file), overdue(file, 3, false)], []],
    ['nothing, twice', (file) => [arrived(file), visited(file, false), overdue(file, 4, true)], ['same-person']],
    [
      'two overdue visits, and then a report that the person is well',
      (file) => [overdue(file, 1, true), arrived(file), visited(file, false)],
      [],
    ],
    ['a report that the person arrived late and is well', (file) => [missed(file), arrived(file), visited(file, false)], []],
  ])('%s', async (_, messagesFor, halts) => {
    const token = newToken();
    const first = await returned(token);
    await reports(first, messagesFor(first));
    expect((await view(await identify(intake.acts, await intake.given(), token))).halts).toEqual(halts);
  });

  test('missed contacts followed by declined visits do not hold the next case', async () => {
    const token = newToken();
    const first = await returned(token);
    await reports(first, [overdue(first, 1, true), arrived(first), visited(first, false, true)]);
    const next = await identify(intake.acts, await intake.given(), token);
    expect((await view(next)).halts).toEqual(['same-person']);
  });

  test.each([
    ['a failed pre-departure check', unfit, ['same-person']],
    [
      'a court’s order',
      async ({ returnId }: CaseFile, personRef: string) =>
        intake.outside.query(
          `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, persons, act_id)
           VALUES ($1, gen_random_uuid(), 1, 'EV-10', 'adverse', 'shown', 'lawyer', $2, $3, $4)`,
          [returnId, dayFromNow(0), [personRef], await act(intake.acts, returnId, 'add-evidence')],
        ),
      ['same-person'],
    ],
    ['nothing', () => Promise.resolve(), []],
  ])('about the others do not clear a removed companion with %s on record', async (_, found, halts) => {
    const token = newToken();
    const first = await leaves(await withRemovedCompanion(token, found));
    await reports(first, [arrived(first)]);
    expect((await view(await identify(intake.acts, await intake.given(), token))).halts).toEqual(halts);
  });

  test.each([
    [{ facts: { interimMeasure: 'yes' } }, ['same-person']],
    [{ placesOfRisk: [{ place: 'AL-11' }] }, ['same-person']],
    [{}, []],
  ])('of a safe arrival do not answer %j for a person who is back', async (known, halts) => {
    const persons = [{ identity: { numbers: [{ kind: 'passport', number: `C${String(1_000_000 + newToken())}` }] } }];
    const first = await leaves(await register({ persons, ...known }));
    await reports(first, [arrived(first)]);
    expect((await view(await register({ persons }))).halts).toEqual(halts);
  });

  test('a report of a safe arrival does not resolve a later missed arrival', async () => {
    const first = await intake.given();
    await reports(first, [arrived(first)]);
    await reports(await leaves(first), [missed(first, 3)]);
    // The function is called directly, because the hold for the first arrival also counts as an open question until it ends.
    expect((await intake.outside.query('SELECT unnest(harm_reported($1))', [first.returnId])).rows).toHaveLength(1);
  });

  test('a report of a safe arrival does not resolve a later disappearance', async () => {
    const token = newToken();
    const first = await returned(token);
    await reports(first, [arrived(first)]);
    await intake.acts.query(
      `INSERT INTO closing (closing_id, return_id, reason, attempts, closed_at, recorded_at, act_id)
       VALUES (gen_random_uuid(), $1, 'untraceable', '[]', guard_now(), guard_now(), $2)`,
      [first.returnId, await act(intake.acts, first.returnId, 'close')],
    );
    expect((await view(await identify(intake.acts, await intake.given(), token))).halts).toEqual(['same-person']);
  });

  test('suspend an approved second return until reviewed', async () => {
    const token = newToken();
    const first = await returned(token);
    await reports(first, [arrived(first)]);
    const second = await identify(intake.acts, await intake.given(), token);
    expect((await intake.act('sara.senior', second, 'decision', APPROVE)).body.state).toBe('approved');
    await reports(first, [harmed(first)]);
    expect(await view(second)).toMatchObject({ state: 'suspended', halts: ['same-person'] });
    await review('selim.senior', second, (await view(second)).relatedFiles);
    expect((await view(second)).halts).toEqual([]);
  });
});

test('evidence that is only stated does not resolve an adverse finding for the person’s next case', async () => {
  const persons = [{ identity: somebody() }];
  const evidenceRecord = { kind: 'EV-17', issuerRole: 'physician' };
  const first = await register({
    persons,
    evidence: [
      { ...evidenceRecord, outcome: 'adverse', basis: 'shown', validFrom: dayFromNow(-2) },
      { ...evidenceRecord, outcome: 'favourable', basis: 'stated', validFrom: dayFromNow(-1) },
    ],
  });
  await intake.act('olga.officer', first, 'withdrawal', WITHDRAWAL_BY_AUTHORITY);
  expect((await view(await register({ persons }))).halts).toEqual(['same-person']);
});

test('starts the next case’s cooling-off when the refusal was recorded', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  const happenedAt = testNow(-40 * 86_400_000).toISOString();
  expect(
    (await intake.act('olga.officer', first, 'withdrawal', { by: 'person', reasons: 'She stays, she said.', happenedAt })).status,
  ).toBe(200);
  const forced = await identify(intake.acts, await intake.given({ ownWish: false }), token);
  await expect(approve(intake.acts, forced)).rejects.toThrow(/not cleared: .*T-09/);

  const [identity, family] = [somebody(), await intake.given()];
  const persons = [{ role: 'principal' }, { role: 'accompanying', relation: 'spouse', identity }];
  const { body } = await intake.send('patch', 'olga.officer', `/api/returns/${family.caseRef}`, { persons }, { revision: 1 });
  const refusal = { personRef: body.persons[1].personRef, code: 'CN-01', given: false, ...SIGNED };
  expect((await intake.post('olga.officer', `/api/returns/${family.caseRef}/consents`, refusal)).status).toBe(201);
  const own = await register({ facts: { returnBasis: 'forced' }, persons: [{ identity }] });
  expect((await intake.outside.query('SELECT consent_obstacles($1) AS codes', [own.returnId])).rows).toEqual([{ codes: ['T-09'] }]);
});

const consentBlocksOf = async ({ returnId }: Pick<CaseFile, 'returnId'>): Promise<unknown> =>
  (await intake.outside.query('SELECT consent_obstacles($1) AS codes', [returnId])).rows[0].codes;

describe('a consent refusal on a linked case', () => {
  async function afterRefusalBy(who: 0 | 1) {
    const identity = somebody();
    const { caseRef } = await register({
      facts: { returnBasis: 'voluntary', consentStatus: 'given' },
      persons: [{ identity }, { role: 'accompanying', relation: 'spouse' }],
    });
    const at = `/api/returns/${caseRef}`;
    const { persons } = await view({ caseRef });
    const refusal = { personRef: persons[who].personRef, code: 'CN-01', given: false, ...SIGNED };
    expect((await intake.post('olga.officer', `${at}/consents`, refusal)).status).toBe(201);
    const change = async (patch: object) => {
      const { status, body } = await intake.send('patch', 'sara.senior', at, patch, { revision: (await view({ caseRef })).revision });
      expect([status, body.detail]).toEqual([200, undefined]);
    };
    return { identity, persons, change };
  }
  const forced = (identity: object) => register({ facts: { returnBasis: 'forced' }, persons: [{ identity }] });

  test('still applies to the person after their birth date is corrected', async () => {
    const { persons, change } = await afterRefusalBy(0);
    const identity = somebody();
    await change({
      persons: [
        { personRef: persons[0].personRef, identity },
        { personRef: persons[1].personRef, role: 'accompanying', relation: 'spouse' },
      ],
    });
    expect(await consentBlocksOf(await forced(identity))).toEqual(['T-09']);
  });

  test.each([
    { facts: { consentStatus: 'withdrawn' } },
    { evidence: [{ kind: 'EV-12', outcome: 'adverse', basis: 'shown', issuerRole: 'person', validFrom: dayFromNow(0) }] },
  ])('by a companion neither counts as nor hides the principal’s (%#)', async (companionPatch) => {
    const { identity, change } = await afterRefusalBy(1);
    const next = await forced(identity);
    expect(await consentBlocksOf(next)).toEqual([]);
    await change(companionPatch);
    expect(await consentBlocksOf(next)).toEqual(['T-09']);
  });
});

/** Files a consent to the return, or a refusal of it (EV-12). */
async function fileConsentEvidence({ returnId }: CaseFile, outcome: string, day: string, persons: readonly string[]): Promise<void> {
  await intake.outside.query(
    `INSERT INTO evidence (is_written, return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, persons, act_id)
     VALUES (true, $1, gen_random_uuid(), 1, 'EV-12', $2, 'shown', 'person', $3, $4, $5)`,
    [returnId, outcome, day, persons, await act(intake.acts, returnId, 'add-evidence')],
  );
}

/** Files today's consent for these persons, and returns the remaining blocking conditions. */
async function agrees(file: CaseFile, ...persons: string[]): Promise<unknown> {
  await fileConsentEvidence(file, 'favourable', dayFromNow(0), persons);
  return consentBlocksOf(file);
}

test('a consent refusal also applies to cases on which the person is a companion', async () => {
  const token = newToken();
  const own = await identify(intake.acts, await intake.given(), token);
  const [approved, forced] = [await intake.given(), await intake.given({ ownWish: false })];
  const [he, companionRef] = [await addPerson(intake.acts, approved), await addPerson(intake.acts, approved, token)];
  await review('sara.senior', approved, (await view(approved)).relatedFiles);
  await approve(intake.acts, approved);
  await intake.act('olga.officer', own, 'withdrawal', { by: 'person', reasons: 'She stays, she said.' });
  await addPerson(intake.acts, forced);
  await addPerson(intake.acts, forced, token);
  expect([await consentBlocksOf(approved), await consentBlocksOf(forced)]).toEqual([['SG-23'], ['T-09']]);
  expect(await suspendedFor(approved)).toEqual(['SG-23']);

  await intake.outside.query(
    `UPDATE withdrawal SET withdrawn_at = guard_now() - interval '2 days', recorded_at = guard_now() - interval '2 days' WHERE return_id = $1`,
    [own.returnId],
  );
  expect([await agrees(approved), await agrees(approved, he), await agrees(approved, companionRef)]).toEqual([['SG-23'], ['SG-23'], []]);
});

test('a companion’s refusal survives removal and re-entry', async () => {
  const [token, file] = [newToken(), await intake.given()];
  await addPerson(intake.acts, file);
  const before = await addPerson(intake.acts, file, token);
  await fileConsentEvidence(file, 'adverse', dayFromNow(-1), [before]);
  await intake.acts.query('UPDATE person SET left_at = guard_now() WHERE person_ref = $1', [before]);
  await addPerson(intake.acts, file);
  expect(await consentBlocksOf(file)).toEqual([]);
  const again = await addPerson(intake.acts, file, token);
  expect([await consentBlocksOf(file), await agrees(file, again)]).toEqual([['SG-23'], []]);
});

test('a companion’s refusal survives their erasure', async () => {
  const [token, file] = [newToken(), await intake.given()];
  await addPerson(intake.acts, file);
  let companion = await addPerson(intake.acts, file, token);
  await fileConsentEvidence(file, 'adverse', dayFromNow(-1), [companion]);
  for (let times = 0; times < 2; times += 1) {
    const personRef = companion;
    await intake.acts.query('UPDATE person SET left_at = guard_now() WHERE person_ref = $1', [personRef]);
    companion = await addPerson(intake.acts, file, token);
    await intake.post('dina.dpo', `/api/returns/${file.caseRef}/erasure`, { reasons: 'She was entered twice.', personRef });
    await intake.app.get(ErasureService).eraseDue(new Portions());
    expect([await intake.count('person_token', file, `person_ref = '${personRef}'`), await consentBlocksOf(file)]).toEqual([0, ['SG-23']]);
  }
  expect(await agrees(file, companion)).toEqual([]);
});

async function erase(file: CaseFile, personRef?: string): Promise<void> {
  await intake.act('sara.senior', file, 'closing', { reason: 'registered-in-error', explanation: 'The plan was given up.' });
  await intake.post('dina.dpo', `/api/returns/${file.caseRef}/erasure`, {
    reasons: 'She has asked for it in writing.',
    despite: ['other-file', 'danger'],
    personRef,
  });
  await until(async () => {
    await intake.app.get(ErasureService).eraseDue(new Portions());
    return (await intake.count('erasure', file, `cause = 'request' AND key_destroyed_at IS NOT NULL`)) === 1;
  });
}

test('a refusal survives the erasure of its case for existing linked cases only', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  await intake.act('olga.officer', first, 'withdrawal', { by: 'person', reasons: 'She stays, she said.' });
  const [willing, forced] = [await intake.given(), await intake.given({ ownWish: false })];
  for (const file of [willing, forced]) await identify(intake.acts, file, token);
  await erase(first);
  expect([await consentBlocksOf(willing), await consentBlocksOf(forced)]).toEqual([['SG-23'], ['T-09']]);
  await expect(approve(intake.acts, willing)).rejects.toThrow(/not cleared: .*SG-23/);
  expect(await consentBlocksOf(await identify(intake.acts, await intake.given(), token))).toEqual([]);

  for (const file of [willing, forced]) await erase(file);
  expect(await intake.count('person_token', first)).toBe(0);
});

test('a refusal survives the person’s erasure from a family case', async () => {
  const [his, companionPatch, family] = [newToken(), newToken(), await intake.given()];
  await addPerson(intake.acts, family, his);
  const companionRef = await addPerson(intake.acts, family, companionPatch);
  await fileConsentEvidence(family, 'adverse', dayFromNow(-1), [companionRef]);
  const [own, husband] = [
    await identify(intake.acts, await intake.given(), companionPatch),
    await identify(intake.acts, await intake.given(), his),
  ];
  await erase(family, companionRef);
  expect([await consentBlocksOf(own), await consentBlocksOf(husband), await agrees(own)]).toEqual([['SG-23'], [], []]);
  // The token that still links the person to their own case does not count as an identity.
  expect((await intake.outside.query('SELECT are_all_identified($1) AS named', [family.returnId])).rows).toEqual([{ named: false }]);
});

test('a refusal survives erasure followed by removal and re-entry', async () => {
  const token = newToken();
  const first = await identify(intake.acts, await intake.given(), token);
  await intake.act('olga.officer', first, 'withdrawal', { by: 'person', reasons: 'She stays, she said.' });
  const file = await identify(intake.acts, await intake.given(), newToken());
  const before = await addPerson(intake.acts, file, token);
  await erase(first);
  await intake.acts.query('UPDATE person SET left_at = guard_now() WHERE person_ref = $1', [before]);
  await addPerson(intake.acts, file);
  expect(await consentBlocksOf(file)).toEqual([]);
  await addPerson(intake.acts, file, token);
  expect(await consentBlocksOf(file)).toEqual(['SG-23']);
});

test('a consent record that names no person overrides only the principal’s refusal', async () => {
  const isRefusal = async (place: 0 | 1): Promise<[CaseFile, string]> => {
    const file = await intake.given();
    const personRef = [await addPerson(intake.acts, file), await addPerson(intake.acts, file)][place] ?? '';
    await fileConsentEvidence(file, 'adverse', dayFromNow(-1), [personRef]);
    return [file, personRef];
  };
  const [[his], [companionPatch, companionRef]] = [await isRefusal(0), await isRefusal(1)];
  expect([await agrees(his), await agrees(companionPatch), await agrees(companionPatch, companionRef)]).toEqual([[], ['SG-23'], []]);
  const ofBoth = await intake.given();
  const [, wife] = [await addPerson(intake.acts, ofBoth), await addPerson(intake.acts, ofBoth)];
  await fileConsentEvidence(ofBoth, 'adverse', dayFromNow(-1), []);
  expect([await agrees(ofBoth), await agrees(ofBoth, wife)]).toEqual([['SG-23'], []]);
});

test.each(['as a consent', 'as a paper', 'as a fact'])(
  'a person who refused a forced return, %s, must consent as a companion',
  async (how) => {
    const token = newToken();
    const own = await intake.given({ ownWish: false, evidence: [] });
    const personRef = await addPerson(intake.acts, own, token);
    const family = await intake.given();
    await addPerson(intake.acts, family);
    await addPerson(intake.acts, family, token);
    await review('sara.senior', family, (await view(family)).relatedFiles);
    await approve(intake.acts, family);
    const at = `/api/returns/${own.caseRef}`;
    if (how === 'as a paper') await fileConsentEvidence(own, 'adverse', dayFromNow(0), []);
    else if (how === 'as a fact') await intake.send('patch', 'olga.officer', at, { facts: { consentStatus: 'refused' } }, { revision: 1 });
    else await intake.post('olga.officer', `${at}/consents`, { personRef, code: 'CN-01', given: false, ...SIGNED });
    expect(await consentBlocksOf(family)).toEqual(['SG-23']);
    expect(await suspendedFor(family)).toEqual(['SG-23']);
    // No consent was withdrawn, so no cooling-off begins on the person's own case.
    expect(await consentBlocksOf(own)).toEqual([]);
  },
);

test('a refusal at registration applies to earlier and later cases', async () => {
  const persons = [{ identity: somebody() }];
  const [approved, named] = [await intake.given(), await register({ persons })];
  await intake.outside.query('UPDATE person_token SET return_id = $1, person_ref = $2 WHERE return_id = $3', [
    approved.returnId,
    await addPerson(intake.acts, approved),
    named.returnId,
  ]);
  await approve(intake.acts, approved);
  await register({ facts: { returnBasis: 'forced', consentStatus: 'refused' }, persons });
  expect(await suspendedFor(approved)).toEqual(['SG-23']);
  expect(await consentBlocksOf(await register({ facts: { returnBasis: 'voluntary' }, persons }))).toEqual(['SG-23']);
});

test('an adverse finding about a child is cleared only by valid evidence about that child', async () => {
  const [one, other] = [newToken(), newToken()];
  const file = await intake.given();
  const [found, sister] = [await addPerson(intake.acts, file, one), await addPerson(intake.acts, file, other)];
  const determined = async (outcome: string, about: string, days: number): Promise<string> => {
    const { rows } = await intake.outside.query<{ evidence_id: string }>(
      `INSERT INTO evidence (is_written, return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, persons, act_id)
       VALUES (true, $1, gen_random_uuid(), 1, 'EV-18', $2, 'shown', 'panel', guard_now()::date - $3::int, ARRAY[$4::uuid], $5) RETURNING evidence_id`,
      [file.returnId, outcome, days, about, await act(intake.acts, file.returnId, 'add-evidence')],
    );
    return rows[0]!.evidence_id;
  };
  await determined('adverse', found, 3);
  await determined('favourable', sister, 1);
  await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: 'The plan is given up and made anew.' });
  const next = await identify(intake.acts, await intake.given(), one);
  await addPerson(intake.acts, next, other);
  expect((await view(next)).relatedFiles).toMatchObject([{ outcome: 'suspended', named: false }]);
  await expect(approve(intake.acts, next)).rejects.toThrow(/not cleared: G-08/);

  const own = await determined('favourable', found, 0);
  expect((await view(next)).relatedFiles).toMatchObject([{ outcome: null }]);
  await intake.outside.query('INSERT INTO evidence_retraction (return_id, evidence_id, revision, act_id) VALUES ($1, $2, 1, $3)', [
    file.returnId,
    own,
    await act(intake.acts, file.returnId, 'retract-evidence'),
  ]);
  expect((await view(next)).relatedFiles).toMatchObject([{ outcome: 'suspended' }]);
});

test.each([
  ['puts the other case of a voluntary return on hold', true, 1],
  ['puts no hold on the other case of an enforced return, which does not rest on consent', false, 0],
])('a consent refused in writing %s', async (_, isVoluntary, stops) => {
  const token = newToken();
  const partyId = await partyOf('family');
  const parent = await identify(intake.acts, await intake.given({ ownWish: isVoluntary, partyId }), newToken());
  const child = await identify(intake.acts, await intake.given({ ownWish: isVoluntary, partyId }), token);
  await intake.outside.query(
    `INSERT INTO evidence (return_id, evidence_id, revision, kind, outcome, basis, issuer_role, valid_from, act_id)
     VALUES ($1, gen_random_uuid(), 1, 'EV-12', 'adverse', 'stated', 'person', guard_now()::date, $2)`,
    [parent.returnId, await act(intake.acts, parent.returnId, 'add-evidence')],
  );
  await identify(intake.acts, parent, token);
  expect(await intake.count('stop', child, `cause = 'same-person'`)).toBe(stops);
});
