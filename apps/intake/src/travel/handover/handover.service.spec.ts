import { readFileSync } from 'node:fs';
import { ArrivalMissed, AttentionCleared, AttentionRaised, messageOf, ReturnApproved, SupportConfirmed } from '@safeguard/contracts';
import { Portions } from '@safeguard/platform';
import { baselineFacts, SIGNED, until } from '@safeguard/testing';
import type pg from 'pg';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { addConfirmation, addPerson, addRequest, addReview, becomes, Connections, dayFromNow, OLGA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { confirmationMessage, lapseMessage, received, withdrawalMessage } from '../../../test/running-intake.js';
import { EIGHT } from '../../../test/standing.js';
import { ArrivalService } from '../../case/projections/arrival/arrival.service.js';
import { BlindIndexService } from '../../registration/blind-index/blind-index.service.js';
import { ErasureService } from '../../privacy/erasure/erasure.service.js';
import { SamePersonWorker } from '../../registration/same-person/same-person.worker.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => becomes(intake.acts, OLGA));

const IDENTITY = {
  names: [{ kind: 'known-as', full: 'Invented Person' }],
  contact: { phones: ['+1 555 0199'], safeWay: 'Message, never call.' },
};

/** Somebody else each time: the same person twice is halted. */
let born = 2003;
const somebody = () => ({
  ...IDENTITY,
  birthDate: `${String((born -= 1))}-02-03`,
  numbers: [{ kind: 'passport', number: `X 000 ${String(born)}` }],
});

interface Registered extends CaseFile {
  readonly principal: string;
}
const justNow = () => ({ happenedAt: intake.clock.now().toISOString() });
const say = (file: Registered, code: string, given: boolean, personRef = file.principal) =>
  intake.post('olga.officer', `/api/returns/${file.caseRef}/consents`, { personRef, code, given, ...(given ? SIGNED : {}) });

/**
 * Registered through the front door, so that the identity is sealed as it always is; then answered by the neighbours. `agrees`: the person
 * said that the partner may know who comes.
 */
async function registered(
  facts: object = {},
  companions: readonly object[] = [],
  agrees = true,
  identity: object = somebody(),
): Promise<Registered> {
  const response = await intake.post('olga.officer', '/api/returns', {
    facts: baselineFacts({ destinationCountry: 'NG', languages: ['fr'], gender: 'feminine', ...facts }),
    persons: [{ role: 'principal', identity }, ...companions],
    travelWindow: { earliest: dayFromNow(21), latest: dayFromNow(23) },
  });
  expect([response.status, response.body.errors]).toEqual([201, undefined]);
  const { caseRef } = response.body;
  const { rows } = await intake.outside.query<{ return_id: string }>('SELECT return_id FROM planned_return WHERE case_ref = $1', [caseRef]);
  const returnId = rows[0]!.return_id;
  const reviewId = await addReview(intake.projections, { returnId }, {});
  await addRequest(intake.projections, returnId, 1, EIGHT);
  const confirmationId = await addConfirmation(intake.projections, returnId, EIGHT);
  const principal = response.body.persons[0].personRef as string;
  const file = { returnId, caseRef, reviewId, confirmationId, organisation: 'authority-north', principal };
  if (agrees) expect((await say(file, 'CN-02', true)).status).toBe(201);
  return file;
}
const read = (user: Parameters<ActingIntake['get']>[0], file: CaseFile) => intake.get(user, `/api/returns/${file.caseRef}/handover`);
const extent = (user: Parameters<typeof read>[0], file: CaseFile) => intake.get(user, `/api/returns/${file.caseRef}/handover/extent`);
async function revise({ caseRef }: CaseFile, ...persons: object[]) {
  const { revision } = (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body;
  return intake.send('patch', 'sara.senior', `/api/returns/${caseRef}`, { persons }, { revision });
}
const accesses = async (file: CaseFile) =>
  (
    await intake.outside.query(
      `SELECT detail ->> 'outcome' AS outcome FROM audit_entry WHERE subject = $1 AND action = 'handover.read' ORDER BY audit_entry_id`,
      [file.caseRef],
    )
  ).rows.map(({ outcome }: { outcome: string }) => outcome);

test('the yes of a guardian who is removed opens no handover; abroad the partner may still find her', async () => {
  const file = await registered({ ageInDoubt: 'yes', childSituation: 'unknown' }, [], false);
  const path = `/api/returns/${file.caseRef}`;
  for (const code of ['CN-02', 'CN-04'])
    await intake.post('olga.officer', `${path}/consents`, { personRef: file.principal, code, given: true, ...SIGNED, whose: 'guardian' });
  const sql = `SELECT ARRAY[partner_may_know($1, NULL), is_consent_valid($1, $2, 'CN-04')] AS told`;
  const told = async () => (await intake.outside.query(sql, [file.returnId, file.principal])).rows[0].told;
  expect(await told()).toEqual([true, true]);
  const validFrom = intake.clock.now().toISOString().slice(0, 10);
  const evidence = [{ kind: 'EV-19', outcome: 'adverse', basis: 'shown', issuerRole: 'court', validFrom }];
  await intake.send('patch', 'olga.officer', path, { evidence }, { revision: 1 });
  expect(await told()).toEqual([false, false]);
  expect((await read('carla.coordinator', file)).body.reasons).toContain('CN-02');
  await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  expect(await told()).toEqual([true, false]);
});

test('her own yes opens no handover once she proves to be a child, until her guardian agrees or she has left', async () => {
  const ofChild = async () => {
    const file = await registered();
    await say(file, 'CN-04', true);
    const facts = { ageInDoubt: 'yes' };
    await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { facts }, { revision: 1 });
    return file;
  };
  const isOpen = async (file: Registered) => {
    const { rows } = await intake.outside.query('SELECT partner_may_know($1, NULL) AS may', [file.returnId]);
    return [rows[0].may, (await read('carla.coordinator', file)).body.reasons?.includes('CN-02') !== true];
  };
  const [here, abroad] = [await ofChild(), await ofChild()];
  expect(await isOpen(here)).toEqual([false, false]);
  const yes = { personRef: here.principal, code: 'CN-02', given: true, ...SIGNED, whose: 'guardian' };
  await intake.post('olga.officer', `/api/returns/${here.caseRef}/consents`, yes);
  expect(await isOpen(here)).toEqual([true, true]);
  await intake.act('olga.officer', abroad, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  expect(await isOpen(abroad)).toEqual([true, true]);
  // Her history waits for a new yes: the guardian was shown that the old one does not count, and had no reason to say no.
  const isHistoryTold = async () =>
    (await intake.outside.query(`SELECT is_consent_valid($1, $2, 'CN-04') AS told`, [abroad.returnId, abroad.principal])).rows[0].told;
  expect(await isHistoryTold()).toBe(false);
  await say(abroad, 'CN-04', true);
  expect(await isHistoryTold()).toBe(true);
});

test('8.5: the leading partner reads name and contact once the approval stands, nothing more, and each access is recorded', async () => {
  const file = await registered();
  const early = await read('carla.coordinator', file);
  expect([early.status, early.body.type, early.body.reasons]).toEqual([409, '/problems/handover-closed', ['not-approved']]);
  expect(JSON.stringify(early.body)).not.toContain('Invented');

  await intake.act('omar.officer', file, 'decision', APPROVE);
  const open = await read('casper.caseworker', file);
  expect(open.status).toBe(200);
  expect(open.headers['cache-control']).toBe('no-store');
  expect(open.body).toMatchObject({
    caseRef: file.caseRef,
    persons: [{ role: 'principal', ageBand: '21-29', names: IDENTITY.names, contact: IDENTITY.contact }],
    languages: ['fr'],
    services: EIGHT,
    journeys: [],
    diversion: null,
  });
  for (const secret of ['2001-02-03', 'X 000 000', 'passport', 'RF-', 'trafficker'])
    expect(JSON.stringify(open.body)).not.toContain(secret);
  // Asking whether it may still be shown is no access.
  const extentNow = async () => (await extent('casper.caseworker', file)).body;
  expect(await extentNow()).toEqual({ extent: open.body.extent, inEmergency: [] });
  expect(await accesses(file)).toEqual(['handover-closed', 'read']);
  await say(file, 'CN-04', true);
  const withHistory = await extentNow();
  expect(withHistory.extent).not.toBe(open.body.extent);

  // Who was taken off the return is nobody's to meet.
  const left = await addPerson(intake.acts, file);
  expect((await read('carla.coordinator', file)).body.persons).toHaveLength(2);
  expect(await extentNow()).not.toEqual(withHistory);
  await intake.outside.query('UPDATE person SET left_at = now() WHERE person_ref = $1', [left]);
  expect((await read('carla.coordinator', file)).body.persons).toHaveLength(1);

  await intake.act('mona.monitor', file, 'stop', { reasons: 'Wait.' }, {});
  expect((await read('carla.coordinator', file)).body).toMatchObject({ reasons: ['not-approved'] });
  expect(await extentNow()).toEqual({ extent: null, inEmergency: [] });
});

test('another partner does not find the case, one that does not lead is refused, authorities and monitors have no business there', async () => {
  const file = await registered();
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('celia.coordinator', file)).status).toBe(404);
  expect((await extent('celia.coordinator', file)).status).toBe(404);
  await intake.outside.query(
    `INSERT INTO support_confirmation SELECT gen_random_uuid(), return_id, version, status, support_request_id, revision, partner_id, 'ngo-lighthouse',
       '{SV-16}', covers_from, covers_to, country, region, valid_until, false, ended_at, end_reason, received_at FROM support_confirmation WHERE return_id = $1`,
    [file.returnId],
  );
  expect((await read('celia.coordinator', file)).body).toMatchObject({ type: '/problems/not-leading' });
  expect((await extent('celia.coordinator', file)).body).toEqual({ extent: null, inEmergency: [] });
  for (const user of ['olga.officer', 'mona.monitor', 'leo.liaison', 'otto.operator'] as const)
    expect((await read(user, file)).status).toBe(403);
});

test.each(['before', 'after'])(
  'CN-02 is taken back also when the plan has been ended, %s the person is removed all the same',
  async (when) => {
    const file = await registered();
    await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: 'No longer planned by anybody.' });
    const outside = { by: 'person', knownThrough: 'person', account: 'Left alone.' };
    if (when === 'before') expect((await say(file, 'CN-02', false)).body).toMatchObject({ state: 'withdrawn' });
    expect((await intake.act('olga.officer', file, 'departure-outside', outside, {})).body).toMatchObject({ state: 'departed-outside' });
    if (when === 'after') {
      expect((await read('carla.coordinator', file)).status).toBe(200);
      expect((await say(file, 'CN-02', false)).status).toBe(201);
    }
    expect((await read('carla.coordinator', file)).status).not.toBe(200);
  },
);

describe('a no on another file of hers', () => {
  /** Registered later, so that it does not halt the first. */
  async function otherFileOf(personRef: string): Promise<Registered> {
    const { rows } = await intake.outside.query('SELECT token FROM person_token WHERE person_ref = $1 AND identifying', [personRef]);
    const other = await intake.given();
    return { ...other, principal: await addPerson(intake.acts, other, Number(rows[0].token)) };
  }
  async function travelling(...given: Parameters<typeof registered>): Promise<Registered> {
    const file = await registered(...given);
    await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
    return file;
  }
  const says = async (...word: Parameters<typeof say>) => {
    expect((await say(...word)).status).toBe(201);
  };

  const yesBy = async (user: Parameters<typeof read>[0], file: Pick<Registered, 'caseRef' | 'principal'>, code = 'CN-02') => {
    const yes = { personRef: file.principal, code, given: true, ...SIGNED };
    const { status, body } = await intake.post(user, `/api/returns/${file.caseRef}/consents`, yes);
    return (body.type as string | undefined) ?? status;
  };
  const HER_WORD = '/problems/word-of-the-person';

  test('closes history, name and contact here too, also in an emergency, until she says yes again', async () => {
    const file = await travelling();
    await says(file, 'CN-04', true);
    const other = await otherFileOf(file.principal);
    await says(other, 'CN-04', false);
    expect(await read('carla.coordinator', file)).toMatchObject({ status: 200, body: { history: null } });
    await says(other, 'CN-02', false);
    expect((await read('carla.coordinator', file)).body).toMatchObject({ type: '/problems/handover-closed', reasons: ['CN-02'] });
    expect((await intake.outside.query('SELECT partner_may_know($1, NULL) AS may', [file.returnId])).rows).toEqual([{ may: false }]);
    expect([await yesBy('omar.officer', file), await yesBy('sara.senior', file)]).toEqual([HER_WORD, 201]);
    expect((await read('carla.coordinator', file)).status).toBe(200);
  });

  test('tells the partner that has read her here to delete it, and of no history that it never had', async () => {
    const file = await travelling();
    const other = await otherFileOf(file.principal);
    await says(other, 'CN-02', false); // nobody has read anything yet
    await yesBy('sara.senior', file);
    expect((await read('carla.coordinator', file)).status).toBe(200);
    for (const code of ['CN-04', 'CN-02']) await says(other, code, false);
    await yesBy('sara.senior', file, 'CN-04');
    await says(other, 'CN-04', false);
    await until(() => toldToDelete(file).length > 1);
    expect(toldToDelete(file)).toMatchObject(['CN-02', 'CN-04'].map((code) => ({ ...TO_DELETE, reasons: [code] })));
    expect(JSON.stringify(toldToDelete(file))).not.toContain(other.caseRef);
  });

  const herAgain = () => [{ role: 'principal', identity: { ...IDENTITY, birthDate: `${String(born)}-02-03` } }];

  async function inTheSouth(given: object): Promise<Pick<Registered, 'caseRef' | 'principal'>> {
    const { caseRef, persons } = (await intake.post('oskar.officer', '/api/returns', given)).body;
    return { caseRef, principal: persons[0].personRef };
  }
  const MAY_KNOW = 'SELECT FROM planned_return WHERE case_ref = $1 AND partner_may_know(return_id, NULL)';
  const isOpen = async ({ caseRef }: { readonly caseRef: string }) => (await intake.outside.query(MAY_KNOW, [caseRef])).rowCount === 1;
  const UNDATED = { persons: [{ role: 'principal', identity: IDENTITY }] };
  async function identify({ caseRef }: { readonly caseRef: string }, persons: object[] = herAgain()): Promise<void> {
    const { revision } = (await intake.get('oskar.officer', `/api/returns/${caseRef}`)).body;
    expect((await intake.send('patch', 'oskar.officer', `/api/returns/${caseRef}`, { persons }, { revision })).status).toBe(200);
  }

  /** The reasons of these alerts, once a later one has arrived. */
  async function raisedSoFar(alert: string, file: Registered): Promise<string[]> {
    await says(file, 'CN-07', false);
    await until(() => toldToDelete(file).some(({ reasons }) => String(reasons) === 'CN-07'));
    const raised = intake.notification.neighbour.of(AttentionRaised, file.caseRef).filter(({ code }) => code === alert);
    return raised.map(({ reasons }) => String(reasons)).filter((reason) => reason !== 'CN-07');
  }

  test('is not ended by who recorded it, nor past her counsellor there, of whom another authority learns nothing', async () => {
    const file = await registered();
    const other = await otherFileOf(file.principal);
    await intake.post('sara.senior', `/api/returns/${other.caseRef}/consents`, { personRef: other.principal, code: 'CN-04', given: false });
    expect(await yesBy('sara.senior', file, 'CN-04')).toBe(HER_WORD);
    const counsellor = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|konrad.counsellor`, role: 'counsellor' };
    await intake.act('olga.officer', other, 'access', counsellor, {});
    await says(other, 'CN-02', false);
    expect(await yesBy('sara.senior', file)).toBe(HER_WORD);
    expect(await yesBy('salma.senior', await inTheSouth({ persons: herAgain() }))).toBe(201);
    await intake.act('olga.officer', file, 'access', counsellor, {});
    expect(await yesBy('konrad.counsellor', file)).toBe(201);
    expect((await intake.outside.query('SELECT partner_may_know($1, NULL) AS may', [file.returnId])).rows).toEqual([{ may: true }]);
  });

  test('is not ended by a yes that the authority records before it says who she is', async () => {
    await says(await registered(), 'CN-02', false);
    const later = await inTheSouth(UNDATED);
    expect([await yesBy('oskar.officer', later), await isOpen(later)]).toEqual([201, true]);
    // Nor by a senior officer's that answers another no.
    await intake.post('oskar.officer', `/api/returns/${later.caseRef}/consents`, {
      personRef: later.principal,
      code: 'CN-02',
      given: false,
    });
    expect([await yesBy('oskar.officer', later), await yesBy('salma.senior', later)]).toEqual([HER_WORD, 201]);
    await identify(later);
    expect(await isOpen(later)).toBe(false);
    expect([await yesBy('salma.senior', later), await isOpen(later)]).toEqual([201, true]);
  });

  test.each([
    ['CN-02', 'shareWithPartner'],
    ['CN-03', 'shareWithOriginAuthorities'],
  ])('to %s, entered as a fact, is ended by an officer for that file alone', async (code, fact) => {
    const file = await registered({ [fact]: 'yes' }, [], false);
    await says(file, code, true);
    const other = await inTheSouth({ persons: herAgain(), facts: { [fact]: 'no' } });
    const standing = 'SELECT FROM person WHERE person_ref = $1 AND is_consent_valid(return_id, person_ref, $2)';
    const stands = async ({ principal }: typeof other) => (await intake.outside.query(standing, [principal, code])).rowCount === 1;
    expect([await yesBy('oskar.officer', other, code), await stands(other), await stands(file)]).toEqual([201, true, false]);
    expect([await yesBy('sara.senior', file, code), await stands(file)]).toEqual([201, true]);
  });

  test('that was only a fact is ended by her counsellor there, and a monitor is told, once', async () => {
    const file = await registered({ shareWithPartner: 'no', shareWithOriginAuthorities: 'no' }); // with an officer's yes to CN-02
    const counsellor = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|konrad.counsellor`, role: 'counsellor' };
    await intake.act('olga.officer', file, 'access', counsellor, {});
    for (const code of ['CN-02', 'CN-02', 'CN-04', 'CN-03']) expect(await yesBy('konrad.counsellor', file, code)).toBe(201);
    expect(await raisedSoFar('AL-35', file)).toEqual(['CN-02', 'CN-03']);
  });

  test('refuses a yes that is dated before it too, which would tell its time, and is ended by a senior officer where it was said', async () => {
    const file = await registered();
    const other = await inTheSouth({ persons: herAgain() });
    expect(await yesBy('oskar.officer', other)).toBe(201);
    await says(file, 'CN-02', false);
    const happenedAt = new Date(intake.clock.now().getTime() - 3_600_000).toISOString();
    const yes = { personRef: other.principal, code: 'CN-02', given: true, ...SIGNED, happenedAt };
    expect((await intake.post('oskar.officer', `/api/returns/${other.caseRef}/consents`, yes)).body.type).toBe(HER_WORD);
    expect([await isOpen(other), await yesBy('sara.senior', file), await isOpen(other)]).toEqual([false, 201, true]);
  });

  test('tells the partner to delete when it comes with a registration, or once she is named, and not at each correction', async () => {
    const file = await travelling();
    await says(file, 'CN-04', true);
    expect((await read('carla.coordinator', file)).status).toBe(200);
    const other = await inTheSouth(UNDATED);
    await intake.post('oskar.officer', `/api/returns/${other.caseRef}/consents`, {
      personRef: other.principal,
      code: 'CN-04',
      given: false,
    });
    await identify(other);
    await identify(other, [{ role: 'principal', identity: { ...herAgain()[0]?.identity, birthPlace: 'Sometown' } }]);
    await inTheSouth({ persons: herAgain(), facts: { shareWithPartner: 'no' } });
    await says(file, 'CN-07', false);
    await until(() => toldToDelete(file).some(({ reasons }) => String(reasons) === 'CN-07'));
    expect(toldToDelete(file)).toMatchObject([...['CN-04', 'CN-02'].map((code) => ({ ...TO_DELETE, reasons: [code] })), {}]);
  });

  test('tells the partner once however often she is registered with it, and again after a yes', async () => {
    const file = await travelling();
    await read('carla.coordinator', file);
    const again = () => inTheSouth({ persons: herAgain(), facts: { shareWithPartner: 'no' } });
    await again();
    await again();
    expect(await yesBy('sara.senior', file)).toBe(201);
    await again();
    await intake.app.get(SamePersonWorker).runDue();
    expect(await raisedSoFar('AL-15', file)).toEqual(['CN-02', 'CN-02']);
  });

  test.each(['at the same moment', 'by an upgrade'])('tells the partner where the files are linked %s', async (how) => {
    const file = await travelling();
    await read('carla.coordinator', file);
    const hers = [file.principal];
    const { rows: unseen } = await intake.outside.query('DELETE FROM person_token WHERE person_ref = $1 RETURNING *', hers);
    await inTheSouth({ persons: herAgain(), facts: { shareWithPartner: 'no' } });
    if (how === 'by an upgrade') {
      await intake.outside.query('INSERT INTO person_to_index VALUES ($1)', hers);
      await intake.app.get(BlindIndexService).catchUp();
    } else {
      const putBack = 'INSERT INTO person_token SELECT * FROM json_populate_recordset(NULL::person_token, $1)';
      await intake.outside.query(putBack, [JSON.stringify(unseen)]);
      await Promise.all([1, 2].map(() => intake.app.get(SamePersonWorker).runDue()));
    }
    expect(await raisedSoFar('AL-15', file)).toEqual(['CN-02']);
  });

  test('tells the partner to delete when it is this file that turns out to be hers', async () => {
    const file = await travelling();
    expect((await read('carla.coordinator', file)).status).toBe(200);
    const number = { kind: 'national-id', number: '4711 0815' };
    await inTheSouth({ persons: [{ identity: { numbers: [number] } }], facts: { shareWithPartner: 'no' } });
    const numbers = [{ kind: 'passport', number: `X 000 ${String(born)}` }, number];
    const persons = [{ role: 'principal', identity: { ...herAgain()[0]?.identity, numbers } }];
    await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { persons }, { revision: 1 });
    expect((await read('carla.coordinator', file)).status).toBe(409);
    expect(await intake.alert('AL-15', file)).toMatchObject({ ...TO_DELETE, reasons: ['CN-02'] });
  });

  test('that is older than her yes closes nothing, however late it is entered', async () => {
    const file = await travelling();
    const { caseRef, persons } = (await intake.post('oskar.officer', '/api/returns', { persons: herAgain() })).body;
    const no = {
      personRef: persons[0].personRef,
      code: 'CN-02',
      given: false,
      happenedAt: `${dayFromNow(-3)}T12:00:00Z`,
      document: 'note 3',
    };
    expect((await intake.post('oskar.officer', `/api/returns/${caseRef}/consents`, no)).status).toBe(201);
    expect((await read('carla.coordinator', file)).status).toBe(200);
  });

  test.each([
    ['CN-02', 'shareWithPartner'],
    ['CN-03', 'shareWithOriginAuthorities'],
  ])('to %s, stated under a false name, counts once she gives her own', async (code, fact) => {
    const file = await registered();
    await says(file, code, true);
    const stands = async () =>
      (await intake.outside.query('SELECT is_consent_valid($1, $2, $3) AS stands', [file.returnId, file.principal, code])).rows[0].stands;
    const alias = [{ role: 'principal', identity: { names: [{ full: 'False Alias' }] } }];
    const { caseRef } = (await intake.post('oskar.officer', '/api/returns', { persons: alias, facts: { [fact]: 'no' } })).body;
    expect(await stands()).toBe(true);
    await intake.send('patch', 'salma.senior', `/api/returns/${caseRef}`, { persons: herAgain() }, { revision: 1 });
    expect(await stands()).toBe(false);
  });

  test('counts also where another authority enters it as a fact, from then until her next yes', async () => {
    const file = await travelling();
    expect((await read('carla.coordinator', file)).status).toBe(200);
    const { caseRef } = (await intake.post('oskar.officer', '/api/returns', { persons: herAgain() })).body;
    const readAfter = async (revision: number, facts: object) => {
      expect((await intake.send('patch', 'oskar.officer', `/api/returns/${caseRef}`, { facts }, { revision })).status).toBe(200);
      return (await read('carla.coordinator', file)).status;
    };
    expect(await readAfter(1, { shareWithPartner: 'no' })).toBe(409);
    expect(await intake.alert('AL-15', file)).toMatchObject({ ...TO_DELETE, reasons: ['CN-02'] });
    expect([await yesBy('olga.officer', file), await yesBy('sara.senior', file)]).toEqual([HER_WORD, 201]);
    expect(await readAfter(2, { yearsAway: 3 })).toBe(200);
    expect(await intake.alert('AL-35', file)).toMatchObject({ reasons: ['CN-02'] });
  });

  test('keeps the name of a child back, for whom nobody was asked here, and not that of its mother', async () => {
    const child = { names: [{ full: 'Little Invented' }], birthDate: dayFromNow(-2000) };
    const file = await travelling({ dependentChildren: undefined }, [{ role: 'accompanying', relation: 'child', identity: child }]);
    const handed = async () => (await read('carla.coordinator', file)).body.persons as { personRef: string; names: object[] }[];
    await says(await otherFileOf((await handed())[1]!.personRef), 'CN-02', false);
    expect((await handed()).map(({ names }) => names.length)).toEqual([1, 0]);
  });
});

test('a no on a closed case is heard and changes its facts, also for the day on which it goes on after all; a yes is not', async () => {
  const file = await registered();
  const { rows } = await intake.outside.query('SELECT revision FROM planned_return WHERE return_id = $1', [file.returnId]);
  const closing = { reason: 'transferred', explanation: 'Another State has taken the case over.' };
  expect((await intake.act('sara.senior', file, 'closing', closing, rows[0])).body).toMatchObject({ state: 'closed' });
  expect((await say(file, 'CN-05', false)).body).toMatchObject({ state: 'closed', revision: Number(rows[0].revision) + 1 });
  expect((await say(file, 'CN-03', true)).body).toMatchObject({ type: '/problems/case-ended' });
});

test('a no after a refusal that is final leaves its letter as it was, and is still heard when the file is erased', async () => {
  const file = await registered();
  const current = async () =>
    (await intake.outside.query('SELECT revision FROM planned_return WHERE return_id = $1', [file.returnId])).rows[0];
  const explanation = 'Return is not safe for this person at this time.';
  await intake.act('olga.officer', file, 'decision', { outcome: 'refuse', reasons: explanation }, await current());
  await intake.act('olga.officer', file, 'closing', { reason: 'refusal-final', explanation }, await current());
  expect((await say(file, 'CN-05', false)).body).toMatchObject({ state: 'closed', revision: 2 });
  expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}/letter?purpose=safeguard-review`)).body).toMatchObject({
    outcome: 'refused',
  });
  await intake.outside.query(
    `INSERT INTO erasure (erasure_id, return_id, part, cause, asked_by, asked_at) VALUES (gen_random_uuid(), $1, 'file', 'request', 'dpo', now())`,
    [file.returnId],
  );
  expect((await say(file, 'CN-01', false)).body).toMatchObject({ state: 'closed', revision: 2 });
});

test('a flight that the person was taken off is not told to the partner, who sees nothing of the version without her', async () => {
  const [file, other] = [await registered({ transitCountries: [] }), await intake.given({ confirmed: [] })];
  const day = dayFromNow(21);
  const leg = {
    ...{ from: 'VIE', fromCountry: 'AT', to: 'LOS', toCountry: 'NG', carrier: 'XX 1' },
    ...{ departsLocal: `${day}T10:00`, departsZone: 'UTC', arrivesLocal: `${day}T17:00`, arrivesZone: 'UTC' },
    contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
  };
  const planned = await intake.post('olga.officer', '/api/journeys', { legs: [leg], returns: [file.caseRef, other.caseRef] });
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('carla.coordinator', file)).body.journeys).toHaveLength(1);
  // Nobody else could change it.
  await intake.get('oskar.officer', '/api/returns');
  const handed = await intake.act('sara.senior', file, 'hand-over', { to: 'authority-south', reasons: 'She lives in the south by now.' });
  expect(handed.body).toMatchObject({ type: '/problems/not-handed-over', detail: expect.stringContaining('journey') });
  await intake.send('patch', 'olga.officer', `/api/journeys/${planned.body.journeyId}`, { returns: [other.caseRef] }, { revision: 1 });
  expect((await read('carla.coordinator', file)).body.journeys).toEqual([]);
});

const flightTo = (to: string, day: string) => ({
  ...{ from: 'VIE', fromCountry: 'AT', to, toCountry: 'NG', carrier: 'XX 1' },
  ...{ departsLocal: `${day}T10:00`, departsZone: 'UTC', arrivesLocal: `${day}T17:00`, arrivesZone: 'UTC' },
  contact: { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' },
});

test('of two journeys with one hour of arrival the partner is told the one that was taken, and so where to wait', async () => {
  const file = await registered({ returnBasis: 'forced', transitCountries: [] });
  const day = dayFromNow(21);
  const plan = async (to: string): Promise<string> => {
    const leg = flightTo(to, day);
    return (await intake.post('olga.officer', '/api/journeys', { legs: [leg], returns: [file.caseRef] })).body.journeyId as string;
  };
  const told = async () => (await read('carla.coordinator', file)).body.journeys.map(({ journeyId }: { journeyId: string }) => journeyId);
  const [other, taken] = [await plan('LOS'), await plan('KAN')];
  await intake.act('omar.officer', file, 'decision', APPROVE);
  await intake.act('olga.officer', file, 'notified', { told: ['person'], language: 'fr', understood: true, copyHandedOver: true });
  expect(await told()).toEqual([other, taken]);
  // A page that stays open learns of each change by the extent alone.
  const extents: string[] = [];
  const hasNewExtent = async (): Promise<void> => {
    const now = (await extent('carla.coordinator', file)).body.extent as string;
    expect((await read('carla.coordinator', file)).body.extent).toBe(now);
    expect(extents).not.toContain(now);
    extents.push(now);
  };
  await hasNewExtent();
  await intake.send('patch', 'olga.officer', `/api/journeys/${other}`, { legs: [flightTo('PHC', day)] }, { revision: 1 });
  await hasNewExtent();
  try {
    await intake.clock.moveTo(new Date(`${day}T10:00:00Z`));
    for (const kind of ['fitness', 'litigation', 'papers-and-plan'])
      await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' });
    expect((await intake.act('olga.officer', file, 'departure', { journeyId: taken })).body).toMatchObject({ state: 'departed' });
    expect(await told()).toEqual([taken]);
    await hasNewExtent();
    const cancelled = await intake.send('delete', 'olga.officer', `/api/journeys/${taken}`, { reason: 'Others stay.' }, { revision: 1 });
    expect([cancelled.status, await told()]).toEqual([200, [taken]]);
    const scheduledArrivalAt = `${day}T20:00:00.000Z`;
    for (const place of ['ACC', 'ABV']) {
      await intake.act('olga.officer', file, 'diverted', { reasons: 'Weather.', place, scheduledArrivalAt }, {});
      await hasNewExtent();
    }
    expect((await read('carla.coordinator', file)).body.diversion).toEqual({ place: 'ABV', scheduledArrivalAt });
  } finally {
    await intake.clock.moveTo(new Date());
  }
});

describe('with a flight booked', () => {
  let day: string;
  async function booked(companions: readonly object[] = []): Promise<Registered> {
    const file = await registered({ returnBasis: 'forced', transitCountries: [], dependentChildren: undefined }, companions);
    day = dayFromNow(21); // after its window was counted: midnight may pass during a run
    await intake.post('olga.officer', '/api/journeys', { legs: [flightTo('LOS', day)], returns: [file.caseRef] });
    await intake.act('omar.officer', file, 'decision', APPROVE);
    return file;
  }
  afterEach(() => intake.clock.moveTo(new Date()));

  test('and a removal weeks before it, the partner is called, and is not sent to wait for that flight', async () => {
    const file = await booked();
    await intake.act('olga.officer', file, 'departure-outside', { by: 'police', knownThrough: 'person', account: 'In the night.' }, {});
    expect((await read('carla.coordinator', file)).body.journeys).toEqual([]);
    const audience = expect.arrayContaining([{ role: 'partner-coordinator', organisation: 'ngo-harbour' }]);
    expect(await intake.alert('AL-27', file)).toMatchObject({ severity: 'critical', reasons: ['left-unplanned'], audience });
  });

  test('her death abroad closes her name and history, and not the name of her child, while it is visited', async () => {
    const closed = async (reason: string, hasLeft: boolean) => {
      const identity = { names: [{ full: 'Little Madeup' }], birthDate: dayFromNow(-born) };
      const file = await booked([{ role: 'accompanying', relation: 'child', identity }]);
      expect((await say(file, 'CN-04', true)).status).toBe(201);
      const removal = { by: 'police', knownThrough: 'person', account: 'In the night.' };
      if (hasLeft) await intake.act('olga.officer', file, 'departure-outside', removal, {});
      const { body } = await intake.act('sara.senior', file, 'closing', { reason, explanation: 'So the case came to its end.' });
      expect(body.state).toBe('closed');
      return file;
    };
    const [file, refused] = [await closed('death', true), await closed('death', true)];
    const { body } = await read('carla.coordinator', file);
    expect(body).toMatchObject({ persons: [{ relation: 'child', names: [{ full: 'Little Madeup' }] }], history: null });
    expect((await extent('carla.coordinator', file)).body.extent).toBe(body.extent);
    await say(refused, 'CN-02', false);
    for (const other of [refused, await closed('death', false), await closed('transferred', true)])
      expect((await read('carla.coordinator', other)).status).toBe(409);
    await intake.clock.advance({ days: 400 });
    expect((await read('carla.coordinator', file)).status).toBe(409);
  });

  async function depart(file: Registered): Promise<void> {
    await intake.act('olga.officer', file, 'notified', { told: ['person'], language: 'fr', understood: true, copyHandedOver: true });
    await intake.clock.moveTo(new Date(`${day}T10:00:00Z`));
    for (const kind of ['fitness', 'litigation', 'papers-and-plan'])
      await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' });
    expect((await intake.act('olga.officer', file, 'departure', {})).body).toMatchObject({ state: 'departed' });
  }

  const called = (full: string, birthDate = '1990-05-06') => ({ names: [{ full }], birthDate });

  test('nobody leaves for a partner who would not be told her name', async () => {
    const file = await registered({}, [], false, called('Una Untold'));
    const obstacles = async () => (await intake.get('olga.officer', `/api/returns/${file.caseRef}/departure`)).body.obstacles;
    const unnamed = expect.objectContaining({ code: 'not-named-to-partner' });
    await intake.act('omar.officer', file, 'decision', APPROVE);
    expect(await obstacles()).toContainEqual(unnamed);
    await say(file, 'CN-02', true);
    expect(await obstacles()).not.toContainEqual(unnamed);
  });

  test('nobody signs for the age that she had yesterday', async () => {
    const file = await registered({}, [], true, called('Bea Birthday', dayFromNow(2 - Math.floor(21 * 365.25))));
    await intake.clock.advance({ days: 4 });
    expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body.obstacles).toMatchObject([{ code: 'G-02' }]);
    expect([await intake.count('return_revision', file), await intake.count('decision', file)]).toEqual([2, 0]);
  });

  const sister = (name: string) => ({ role: 'accompanying', relation: 'sibling', identity: called(name) });
  const viewOf = async ({ caseRef }: CaseFile) => (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body;
  const saysNo = async (file: CaseFile, personRef: string) =>
    (await intake.act('olga.officer', file, 'rechecks', { kind: 'consent', outcome: 'fails', personRef })).body;

  test('her sister’s no at the last look suspends an enforced return, and is not written down as hers', async () => {
    const file = await booked([sister('Nora Against')]);
    expect((await saysNo(file, file.caseRef)).errors).toMatchObject([{ pointer: '#/personRef', rule: 'person-of-return' }]);
    expect(await saysNo(file, (await viewOf(file)).persons[1].personRef)).toMatchObject({ state: 'suspended', revision: 1 });
  });

  test('the no of a sister who was taken off the return is no finding about who stays on it', async () => {
    const file = await registered({}, [sister('Lida Removed')], true, called('Mira Remaining'));
    const { personRef } = (await viewOf(file)).persons[1];
    await revise(file, { role: 'principal', personRef: file.principal });
    expect((await say(file, 'CN-01', false, personRef)).status).toBe(201);
    expect(await saysNo(file, personRef)).toMatchObject({ revision: 2 });
    expect(await intake.count('evidence', file)).toBe(0);
  });

  test('and taken, her birth date is not corrected while the partner waits; that somebody else left is heard', async () => {
    const file = await booked();
    await depart(file);
    const identity = { ...IDENTITY, birthDate: `${String(born)}-03-02` };
    expect((await revise(file, { role: 'principal', identity })).body.type).toBe('/problems/correction-on-the-way');
    expect((await read('carla.coordinator', file)).status).toBe(200);
    await revise(file, { role: 'principal', identity: { ...identity, names: [{ full: 'Quite Another' }] } });
    expect(await intake.alert('AL-16', file)).toMatchObject({ reasons: ['joined-after-departure'] });
  });

  test.each(['stopped', 'missing', 'not met'])('and taken, the birth date of who is %s is corrected: she may never arrive', async (how) => {
    const file = await booked();
    await depart(file);
    const [at, partnerId] = [intake.clock.now().toISOString(), crypto.randomUUID()];
    const missed = messageOf(ArrivalMissed, { caseRef: file.caseRef, version: 1, partnerId, at, cause: 'not-met' });
    const cause = how === 'missing' ? 'person-missing' : 'stop';
    if (how !== 'not met') await intake.act('olga.officer', file, 'stop', { cause, reasons: 'She is said to be sixteen years old.' }, {});
    else await intake.app.get(ArrivalService).other('missed', [received(missed)]);
    expect((await revise(file, { role: 'principal', identity: { ...IDENTITY, birthDate: dayFromNow(-6000) } })).status).toBe(200);
  });

  test('and taken by two, a death does not close the case of who is still on the way, and taking one off it calls people', async () => {
    const file = await booked([
      { role: 'accompanying', relation: 'child', identity: { names: [{ full: 'Small Madeup' }], birthDate: dayFromNow(-900) } },
    ]);
    await depart(file);
    const death = await intake.act('olga.officer', file, 'closing', { reason: 'death', explanation: 'She collapsed at the gate.' });
    expect(death.body.type).toBe('/problems/others-on-the-way');
    const persons = [{ role: 'principal', personRef: file.principal }];
    expect((await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { persons }, { revision: 1 })).status).toBe(200);
    expect((await intake.alert('AL-36', file))['reasons']).toContain('fewer-travel');
  });
});

test('CN-02: without agreement, or with one that was taken back, name and contact stay closed', async () => {
  // What an officer typed is not the person's word.
  for (const shareWithPartner of ['no', 'yes']) {
    const silent = await registered({ shareWithPartner }, [], false);
    await intake.act('omar.officer', silent, 'decision', APPROVE);
    expect((await read('carla.coordinator', silent)).body).toMatchObject({ reasons: ['CN-02'] });
  }

  const agreed = await registered();
  await intake.act('omar.officer', agreed, 'decision', APPROVE);
  const open = await read('carla.coordinator', agreed);
  expect([open.status, open.body.persons]).toMatchObject([200, [{ names: IDENTITY.names }]]);
  expect((await say(agreed, 'CN-02', false)).status).toBe(201);
  const closed = await read('carla.coordinator', agreed);
  expect([closed.status, closed.body.reasons]).toEqual([409, expect.arrayContaining(['CN-02'])]);
  expect(JSON.stringify(closed.body)).not.toContain('Invented');
});

test('CN-02: an adult who travels along is named to the partner only with her or his own word, a child unless somebody said no', async () => {
  const along = (relation: string, birthDate: string) => ({
    role: 'accompanying',
    relation,
    identity: { names: [{ full: `Invented ${relation}` }], birthDate },
  });
  const file = await registered({}, [along('sibling', '1990-05-06'), along('child', '2019-05-06')]);
  await intake.act('omar.officer', file, 'decision', APPROVE);
  const named = async (): Promise<string[]> =>
    (await read('carla.coordinator', file)).body.persons
      .filter(({ names }: { names: unknown[] }) => names.length > 0)
      .map(({ relation }: { relation: string | null }) => relation ?? 'principal');
  expect(await named()).toEqual(['principal', 'child']);
  const { rows } = await intake.outside.query<{ ref: string }>(
    `SELECT e ->> 'personRef' AS ref FROM return_revision v, jsonb_array_elements(v.persons) e
      WHERE v.return_id = $1 AND e ->> 'relation' IN ('sibling', 'child') ORDER BY e ->> 'relation' DESC`,
    [file.returnId],
  );
  const [sibling, child] = rows.map(({ ref }) => ref);
  expect((await say(file, 'CN-02', true, sibling)).status).toBe(201);
  // In the order of the file: of two children, both sides call the same one the first.
  expect(await named()).toEqual(['principal', 'sibling', 'child']);
  await say(file, 'CN-02', false, child);
  expect(await named()).toEqual(['principal', 'sibling']);

  // Another birth date makes somebody else of the child on file, and is nobody's yes.
  const persons = [
    { role: 'principal' },
    { role: 'accompanying', personRef: sibling },
    { ...along('child', '2018-01-02'), personRef: child },
  ];
  const { revision } = (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body;
  const anew = await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { persons }, { revision });
  expect(anew.body.persons[2].personRef).not.toBe(child);
  await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  expect(await named()).toEqual(['principal', 'sibling']);
  const yes = { personRef: anew.body.persons[2].personRef, code: 'CN-02', given: true, ...SIGNED };
  expect((await intake.post('olga.officer', `/api/returns/${file.caseRef}/consents`, { ...yes, ...justNow() })).status).toBe(409);
  await intake.post('sara.senior', `/api/returns/${file.caseRef}/consents`, { ...yes, ...justNow() });
  expect(await named()).toEqual(['principal', 'sibling', 'child']);
});

test('the no of a companion without papers outlasts a corrected year of birth, and is not that of another', async () => {
  const file = await registered();
  const along = (full: string, birthDate: string) =>
    revise(file, { role: 'principal' }, { role: 'accompanying', relation: 'sibling', identity: { names: [{ full }], birthDate } });
  const isMissing = async () => (await intake.outside.query('SELECT WHERE is_consent_missing($1)', [file.returnId])).rowCount === 1;
  await say(file, 'CN-01', false, (await along('Taras Madeup', '1990')).body.persons[1].personRef);
  await along('Taras Madeup', '1991');
  expect(await isMissing()).toBe(true);
  await along('Bohdan Madeup', '1991');
  expect(await isMissing()).toBe(false);
});

test('the yes of his twin does not answer the no of a companion who is entered again', async () => {
  const file = await registered();
  const twin = (full: string) => ({ role: 'accompanying', relation: 'sibling', identity: { names: [{ full }], birthDate: '1990-05-06' } });
  const along = async (...names: string[]) => (await revise(file, { role: 'principal' }, ...names.map(twin))).body.persons;
  const [, taras, bohdan] = await along('Taras Twin', 'Bohdan Twin');
  await say(file, 'CN-02', false, taras.personRef);
  expect((await say(file, 'CN-02', true, bohdan.personRef)).status).toBe(201);
  const yes = { personRef: (await along('Taras Twin'))[1].personRef, code: 'CN-02', given: true, ...SIGNED, ...justNow() };
  expect((await intake.post('olga.officer', `/api/returns/${file.caseRef}/consents`, yes)).status).toBe(409);
});

test.each(['CN-02', 'CN-04', 'CN-06'])('her no to %s outlasts a corrected birth date', async (code) => {
  const file = await registered();
  const path = `/api/returns/${file.caseRef}`;
  const earlier = justNow();
  await say(file, code, false);
  const corrected = async () => (await revise(file, { role: 'principal', identity: somebody() })).body.persons[0].personRef as string;
  const yes = { personRef: await corrected(), code, given: true, ...SIGNED };
  const yesBy = async (user: Parameters<typeof read>[0], when: object = justNow()) =>
    (await intake.post(user, `${path}/consents`, { ...yes, ...when })).status;
  expect([await yesBy('omar.officer'), await yesBy('sara.senior', earlier), await yesBy('sara.senior', {})]).toEqual([409, 409, 422]);
  const { revision, consents } = (await intake.get('olga.officer', path)).body;
  expect(consents).toContainEqual(expect.objectContaining({ personRef: yes.personRef, code, given: false, note: 'of-former-entry' }));
  const asFact = await intake.send('patch', 'omar.officer', path, { facts: { shareWithPartner: 'yes' } }, { revision });
  expect(asFact.status).toBe(code === 'CN-02' ? 409 : 200);
  expect(await yesBy('sara.senior')).toBe(201);
  expect(await intake.alert('AL-35', file)).toMatchObject({ reasons: [code] });
  // A no that was answered does not come back.
  expect((await say(file, code, true, await corrected())).status).toBe(201);
});

describe.each([
  ['CN-02', 'shareWithPartner'],
  ['CN-03', 'shareWithOriginAuthorities'],
])('a no to %s that is entered as a fact', (code, fact) => {
  // The years of `somebody` do not last for these.
  let year = 2000;
  const another = () => ({ names: [{ full: `${fact} Madeup` }], birthDate: `${String((year -= 2))}-${code.slice(3)}-19` });

  async function registeredWith(value: string) {
    const file = await registered({ [fact]: value }, [], false, another());
    const path = `/api/returns/${file.caseRef}`;
    let personRef = file.principal;
    const shown = async () => (await intake.get('olga.officer', path)).body;
    const patch = async (body: object) => intake.send('patch', 'olga.officer', path, body, { revision: (await shown()).revision });
    return {
      file,
      words: async () => (await shown()).consents.filter((word: { personRef: string }) => word.personRef === personRef),
      states: async (now: string, act: object = {}) => (await patch({ facts: { [fact]: now }, act })).status,
      agrees: async (when: object) =>
        (await intake.post('olga.officer', `${path}/consents`, { personRef, code, given: true, ...SIGNED, ...when })).status,
      corrected: async () => (personRef = (await revise(file, { role: 'principal', identity: another() })).body.persons[0].personRef),
      stands: async () =>
        (await intake.outside.query('SELECT WHERE is_consent_valid($1, $2, $3)', [file.returnId, personRef, code])).rowCount === 1,
    };
  }

  test.each(['of now', 'backdated', 'before a correction'])('%s ends her yes, and only a later one opens again', async (how) => {
    const before = justNow();
    const { file, words, states, agrees, corrected, stands } = await registeredWith('unknown');
    const signed = justNow();
    await agrees(signed);
    expect([await states('no', how === 'backdated' ? before : {}), await states('unknown')]).toEqual([200, 200]);
    if (how === 'before a correction') await corrected();
    expect([await states('yes'), await words()]).toMatchObject([409, [{ code, given: false }]]);
    expect([await agrees(signed), await stands(), await states('yes')]).toEqual([201, false, 409]);
    expect([await agrees(justNow()), await stands()]).toEqual([201, true]);
    expect(await intake.alert('AL-35', file)).toMatchObject({ reasons: [code] });
  });

  test('with the registration does not outrank her first yes, signed that morning', async () => {
    const signed = justNow();
    const { agrees, stands } = await registeredWith('no');
    expect([await agrees(signed), await stands()]).toEqual([201, true]);
  });

  test('is not said anew by a correction', async () => {
    const { states, agrees, corrected, stands, words } = await registeredWith('unknown');
    await agrees(justNow());
    await states('no');
    expect(await words()).toMatchObject([{ given: false }]);
    const signed = justNow();
    await corrected();
    expect([await agrees(signed), await stands()]).toEqual([201, true]);
  });
});

test('a fact that went from no back to yes under an earlier version opens no handover, and the upgrade notes find it', async () => {
  const [query] = /WITH yes AS[^;]+/.exec(readFileSync('docs/upgrades.md', 'utf8'))!;
  const file = await registered();
  const listed = async () => (await intake.outside.query(query)).rows.filter((row) => row.case_ref === file.caseRef);
  const path = `/api/returns/${file.caseRef}`;
  for (const shareWithPartner of ['no', 'unknown']) {
    const { revision } = (await intake.get('olga.officer', path)).body;
    await intake.send('patch', 'olga.officer', path, { facts: { shareWithPartner } }, { revision });
  }
  await intake.outside.query(`SET LOCAL session_replication_role = replica;
    UPDATE return_revision SET facts = facts || '{"shareWithPartner": "yes"}'
     WHERE (return_id, revision) = (SELECT return_id, revision FROM planned_return WHERE return_id = '${file.returnId}')`);
  expect((await read('carla.coordinator', file)).body.reasons).toContain('CN-02');
  expect((await intake.outside.query('SELECT WHERE partner_may_know($1, NULL)', [file.returnId])).rowCount).toBe(0);
  expect(await listed()).toMatchObject([{ code: 'CN-02', says_now: 'yes' }]);
  await say(file, 'CN-02', true);
  expect(await listed()).toEqual([]);
});

test('of a no and a yes at one instant, as two forms of one day have it, the no counts whichever is typed in last', async () => {
  const file = await registered({ threatsReceived: 'yes' });
  await intake.act('omar.officer', file, 'decision', APPROVE);
  const path = `/api/returns/${file.caseRef}`;
  const word = { personRef: file.principal, code: 'CN-04', happenedAt: intake.clock.now().toISOString(), ...SIGNED };
  expect((await intake.post('olga.officer', `${path}/consents`, { ...word, given: false })).status).toBe(201);
  expect((await intake.post('sara.senior', `${path}/consents`, { ...word, given: true })).status).toBe(201);
  expect((await read('carla.coordinator', file)).body.history).toBeNull();
  expect((await intake.get('olga.officer', path)).body.consents).toContainEqual(expect.objectContaining({ code: 'CN-04', given: false }));
});

test('a yes from a clock that is ahead does not outrank the no that follows it', async () => {
  const file = await registered({ threatsReceived: 'yes' });
  await intake.act('omar.officer', file, 'decision', APPROVE);
  const happenedAt = new Date(intake.clock.now().getTime() + 100_000).toISOString();
  const yes = { personRef: file.principal, code: 'CN-04', given: true, happenedAt, ...SIGNED };
  await intake.post('olga.officer', `/api/returns/${file.caseRef}/consents`, yes);
  expect((await read('carla.coordinator', file)).body.history).not.toBeNull();
  await say(file, 'CN-04', false);
  expect((await read('carla.coordinator', file)).body.history).toBeNull();
});

test('no message that leaves for an approval names the person', async () => {
  const file = await registered();
  await intake.act('omar.officer', file, 'decision', APPROVE);
  await until(() => intake.partner.neighbour.of(ReturnApproved, file.caseRef).length > 0);
  const left = JSON.stringify([intake.countryRisk, intake.partner, intake.notification].flatMap(({ neighbour }) => neighbour.events));
  for (const secret of ['Invented', '555 0199', 'X 000 000', '2001-02-03']) expect(left).not.toContain(secret);
});

test('CN-04: what happened to the person is told with her or his word alone, and the partner deletes it when that is taken back', async () => {
  const file = await registered({ threatsReceived: 'yes', debtOutstanding: 'no', gaveInformation: 'yes' });
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('carla.coordinator', file)).body.history).toBeNull();
  expect((await say(file, 'CN-04', true)).status).toBe(201);
  const { history } = (await read('carla.coordinator', file)).body;
  expect(history).toMatchObject({ threatsReceived: 'yes' });
  expect(history).not.toHaveProperty('gaveInformation');
  await say(file, 'CN-04', false);
  expect((await read('carla.coordinator', file)).body.history).toBeNull();
  // Nor does an officer’s word that she agrees after all open it again.
  const again = await say(file, 'CN-04', true);
  expect([again.status, again.body.type]).toEqual([409, '/problems/word-of-the-person']);
  expect((await read('carla.coordinator', file)).body.history).toBeNull();
  // Two of them do, the second a senior officer: whoever has no counsellor is not held up for good.
  const agreed = { personRef: file.principal, code: 'CN-04', given: true, ...SIGNED };
  expect((await intake.post('sara.senior', `/api/returns/${file.caseRef}/consents`, agreed)).status).toBe(201);
  expect(await intake.alert('AL-35', file)).toMatchObject({ reasons: ['CN-04'], audience: [{ role: 'monitor' }] });
  // Whoever has one is asked through them, also after they were shown out.
  const counsellor = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|konrad.counsellor`, role: 'counsellor' };
  const alone = async () => (await intake.post('sara.senior', `/api/returns/${file.caseRef}/consents`, agreed)).body.type;
  expect((await intake.act('olga.officer', file, 'access', counsellor, {})).status).toBe(201);
  await say(file, 'CN-04', false);
  expect(await alone()).toBe('/problems/word-of-the-person');
  expect((await intake.act('olga.officer', file, 'access/end', counsellor, {})).status).toBe(200);
  expect(await alone()).toBe('/problems/word-of-the-person');
  const told = await intake.alert('AL-15', file);
  expect(told).toMatchObject({
    reasons: ['CN-04'],
    audience: expect.arrayContaining([{ role: 'partner-coordinator', organisation: 'ngo-harbour' }]),
  });
  expect(told['dueAt']).not.toBeNull();
  // A former partner may still hold the history: it is told too, and not where she goes now.
  await intake.projections.query(`UPDATE support_confirmation SET status = 'withdrawn', version = 9 WHERE return_id = $1`, [file.returnId]);
  await say(file, 'CN-04', false);
  const raised = () => intake.notification.neighbour.of(AttentionRaised, file.caseRef).filter(({ code }) => code === 'AL-15');
  expect(await until(() => raised().find(({ country }) => country === null))).toMatchObject({
    audience: [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }],
  });
  expect(raised().filter(({ country }) => country === null)).toHaveLength(1);
});

test('the partner hears once of each no, whether it is recorded as a consent or only as a fact', async () => {
  const file = await registered();
  const path = `/api/returns/${file.caseRef}`;
  await say(file, 'CN-05', false);
  const { revision } = (await intake.get('olga.officer', path)).body;
  await intake.send('patch', 'olga.officer', path, { facts: { shareWithPartner: 'no' } }, { revision });
  const raised = () => intake.notification.neighbour.of(AttentionRaised, file.caseRef).filter(({ code }) => code === 'AL-15');
  await until(() => raised().length > 1);
  const audience = expect.arrayContaining([{ role: 'partner-coordinator', organisation: 'ngo-harbour' }]);
  expect(raised()).toMatchObject([
    { reasons: ['CN-05'], audience },
    { reasons: ['CN-02'], audience },
  ]);
});

test('the partner hears that what it was handed is not its to keep when somebody else is put in her place', async () => {
  const [unapproved, file] = [await registered(), await registered()];
  await say(file, 'CN-04', true);
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('carla.coordinator', file)).status).toBe(200);
  for (const { caseRef } of [unapproved, file]) {
    const persons = [{ role: 'principal', identity: somebody() }];
    expect((await intake.send('patch', 'sara.senior', `/api/returns/${caseRef}`, { persons }, { revision: 1 })).status).toBe(200);
  }
  const raised = ({ caseRef }: CaseFile) =>
    intake.notification.neighbour.of(AttentionRaised, caseRef).filter(({ code }) => code === 'AL-15');
  await until(() => raised(file).length > 1);
  const audience = expect.arrayContaining([{ role: 'partner-coordinator', organisation: 'ngo-harbour' }]);
  expect(raised(file)).toMatchObject([
    { reasons: ['CN-02'], audience },
    { reasons: ['CN-04'], audience, dueAt: expect.any(String) },
  ]);
  expect(raised(unapproved)).toEqual([]);
});

const toldToDelete = ({ caseRef }: CaseFile) =>
  intake.notification.neighbour.of(AttentionRaised, caseRef).filter(({ code }) => code === 'AL-15');
const TO_DELETE = {
  audience: [
    { role: 'officer', organisation: 'authority-north' },
    { role: 'partner-coordinator', organisation: 'ngo-harbour' },
  ],
  country: null,
  dueAt: expect.any(String),
};
async function handedOver(companions: readonly object[] = []): Promise<Registered> {
  const file = await registered({}, companions);
  await intake.act('omar.officer', file, 'decision', APPROVE);
  expect((await read('carla.coordinator', file)).status).toBe(200);
  return file;
}

test('whoever has read how to reach her hears when that is corrected, and stops showing it', async () => {
  const file = await handedOver();
  await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  const shown = (await extent('carla.coordinator', file)).body.extent;
  for (const identity of [
    { contact: IDENTITY.contact, birthPlace: 'Madeup' },
    { contact: { safeWay: 'That number is his. Never use it.' } },
  ])
    expect((await revise(file, { role: 'principal', identity })).status).toBe(200);
  await say(file, 'CN-07', false);
  await until(() => toldToDelete(file).some(({ reasons }) => String(reasons) === 'CN-07'));
  expect(toldToDelete(file)).toMatchObject([{ ...TO_DELETE, reasons: ['contact-changed'], dueAt: null }, { reasons: ['CN-07'] }]);
  expect([shown, null]).not.toContain((await extent('carla.coordinator', file)).body.extent);
});

test('whoever read how to reach her before her birth date was corrected hears of a later change', async () => {
  const file = await handedOver();
  for (const identity of [somebody(), { contact: { safeWay: 'That number is his. Never use it.' } }])
    expect((await revise(file, { role: 'principal', identity })).status).toBe(200);
  await until(() => toldToDelete(file).some(({ reasons }) => String(reasons) === 'contact-changed'));
});

test('asking whether a handover may still be shown waits for nobody who works on the case', async () => {
  const file = await handedOver();
  await intake.outside.query('BEGIN');
  try {
    await intake.outside.query('SELECT FROM planned_return WHERE return_id = $1 FOR UPDATE', [file.returnId]);
    expect((await extent('carla.coordinator', file)).body.extent).toEqual(expect.any(String));
  } finally {
    await intake.outside.query('ROLLBACK');
  }
});

test('the partner deletes what it read of a companion who is taken off the return, and hears nothing of one who came later', async () => {
  const companion = () => ({ role: 'accompanying', relation: 'sibling', identity: somebody() });
  const file = await handedOver([companion()]);
  await intake.clock.advance({ minutes: 1 });
  for (const [at, along] of [[], [companion()], []].entries()) {
    const persons = [{ role: 'principal' }, ...along];
    const { revision } = (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body;
    expect([at, (await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { persons }, { revision })).status]).toEqual([
      at,
      200,
    ]);
  }
  await say(file, 'CN-07', false);
  await until(() => toldToDelete(file).some(({ reasons }) => String(reasons) === 'CN-07'));
  expect(toldToDelete(file)).toMatchObject([{ reasons: ['person-removed'], ...TO_DELETE }, { reasons: ['CN-07'] }]);
});

test('whoever has read the handover deletes it when the return is given up, closed before departure, or erased on request', async () => {
  const [unread, withdrawn, duplicate, abroad] = [await registered(), await handedOver(), await handedOver(), await handedOver()];
  expect((await read('carla.coordinator', unread)).status).toBe(409);
  const counsellor = { userId: `${intake.issuer.issuers[0]?.issuer ?? ''}|konrad.counsellor`, role: 'counsellor' };
  await intake.act('olga.officer', withdrawn, 'access', counsellor, {});
  const herWord = { by: 'person', reasons: 'She has decided to stay after all.' };
  expect((await intake.act('olga.officer', unread, 'withdrawal', herWord)).body.state).toBe('withdrawn');
  expect((await intake.act('konrad.counsellor', withdrawn, 'withdrawal', herWord)).body.state).toBe('withdrawn');
  await intake.act('olga.officer', abroad, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  const explanation = 'This is how the case came to its end.';
  for (const [file, reason] of [
    [withdrawn, 'withdrawn'],
    [duplicate, 'duplicate'],
    [abroad, 'transferred'],
  ] as const)
    expect((await intake.act('sara.senior', file, 'closing', { reason, explanation })).body.state).toBe('closed');
  await intake.clock.advance({ minutes: 1 });
  const at = intake.clock.now().toISOString();
  await intake.post('dina.dpo', `/api/returns/${abroad.caseRef}/erasure`, { reasons: 'The person asked for it, and no claim is pending.' });
  await until(() => toldToDelete(abroad).length > 0);
  const over = { reasons: ['handover-over'], ...TO_DELETE };
  expect([unread, withdrawn, duplicate, abroad].map(toldToDelete)).toMatchObject([[], [over], [over], [over]]);
  // Not at the closing: help abroad outlasts it.
  expect(String(toldToDelete(abroad)[0]?.['at']) >= at).toBe(true);
});

describe('the partner of an earlier plan', () => {
  const promiseOf = ({ caseRef, confirmationId }: CaseFile) =>
    confirmationMessage(caseRef, [dayFromNow(14), dayFromNow(40)], { confirmationId });

  test('is not told her new country with the end of the approval', async () => {
    const file = await handedOver();
    const facts = { destinationCountry: 'GH' };
    expect((await intake.send('patch', 'sara.senior', `/api/returns/${file.caseRef}`, { facts }, { revision: 1 })).status).toBe(200);
    await say(file, 'CN-04', false);
    await until(() => toldToDelete(file).length > 0);
    const told = intake.notification.neighbour
      .of(AttentionRaised, file.caseRef)
      .filter(({ audience }) => JSON.stringify(audience).includes('ngo-harbour'));
    expect(told).toContainEqual(expect.objectContaining({ code: 'AL-07' }));
    expect(told.filter(({ country }) => country === 'GH')).toEqual([]);
  });

  test('deletes what it has read as soon as its own promise ends, unless it leads again', async () => {
    const [unread, withdrawn, abroad, met, unawaited, file] = [
      await registered(),
      await handedOver(),
      await handedOver(),
      await handedOver(),
      await handedOver(),
      await handedOver(),
    ];
    await intake.act('olga.officer', withdrawn, 'withdrawal', { by: 'person', reasons: 'She has decided to stay after all.' });
    await intake.act('olga.officer', abroad, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
    await intake.outside.query(
      `INSERT INTO arrival_event (return_id, version, kind, partner_id, at, detail, received_at)
       SELECT return_id, 1, 'confirmed', gen_random_uuid(), now(), '{}'::jsonb, now() FROM support_confirmation WHERE return_id = $1
       UNION ALL SELECT return_id, 1, 'missed', partner_id, now(), '{"cause": "met-unawaited"}', now() FROM support_confirmation WHERE return_id = $2`,
      [met.returnId, unawaited.returnId],
    );
    const files = [unread, withdrawn, abroad, met, unawaited, file];
    for (const each of files) {
      await intake.partner.say(lapseMessage(promiseOf(each)));
      const ended = `SELECT FROM support_confirmation WHERE return_id = $1 AND status = 'lapsed'`;
      await until(async () => (await intake.outside.query(ended, [each.returnId])).rowCount === 1);
    }
    const order = await until(() => toldToDelete(file)[0]);
    await intake.partner.say(messageOf(SupportConfirmed, { ...promiseOf(file), version: 3 }));
    await until(() =>
      intake.notification.neighbour.events.some(
        ({ type, data }) => type === AttentionCleared.type && data['dedupeKey'] === order['dedupeKey'],
      ),
    );
    const over = { reasons: ['handover-over'], ...TO_DELETE };
    expect(files.map(toldToDelete)).toMatchObject([[], [over], [], [], [], [over]]);
  });
});

test('what a partner without an account has to hear is told to the liaisons, also after its promise is over', async () => {
  const file = await registered();
  const promise = confirmationMessage(file.caseRef, [dayFromNow(14), dayFromNow(40)], { organisation: 'ngo-village', lead: false });
  const heard = (version: number) =>
    until(async () => {
      const which = 'SELECT FROM support_confirmation WHERE confirmation_id = $1 AND version = $2';
      return (await intake.outside.query(which, [promise.confirmationId, version])).rowCount === 1;
    });
  const takenBack = async (isOfInterest: (alert: Record<string, unknown>) => boolean) => {
    await say(file, 'CN-04', false);
    const raised = () => intake.notification.neighbour.of(AttentionRaised, file.caseRef);
    return (await until(() => raised().find((alert) => alert['code'] === 'AL-15' && isOfInterest(alert))))['audience'];
  };
  await intake.partner.say(messageOf(SupportConfirmed, { ...promise, byLiaison: true }));
  await heard(1);
  // An older replica does not say it, which does not make it untrue.
  await intake.partner.say(messageOf(SupportConfirmed, { ...promise, version: 2 }));
  await heard(2);
  expect(await takenBack(() => true)).toContainEqual({ role: 'partner-liaison' });
  await intake.partner.say(withdrawalMessage(promise, 3));
  await heard(3);
  const toFormer = await takenBack(({ country }) => country === null);
  expect(toFormer).toEqual([{ role: 'partner-coordinator', organisation: 'ngo-village' }, { role: 'partner-liaison' }]);
});

describe('whatever statement asks in the name of a partner that keeps support open', () => {
  let connections: Connections;
  let partner: pg.Client;
  let tables: string[];
  beforeAll(async () => {
    connections = new Connections(intake.database);
    const carla = { organisation: 'ngo-harbour', user: 'carla', roles: 'partner-coordinator,partner-caseworker' };
    partner = await connections.open('intake_acts', carla);
    const { rows } = await intake.outside.query<{ name: string }>(
      `SELECT table_name AS name FROM information_schema.columns WHERE table_schema = 'public' AND column_name = 'return_id' ORDER BY 1`,
    );
    tables = rows.map(({ name }) => name);
  });
  afterAll(() => connections.close());

  const found = async ({ returnId }: CaseFile): Promise<string[]> => {
    const holding: string[] = [];
    for (const table of tables) {
      const rows = await partner.query(`SELECT return_id FROM ${table} WHERE return_id = $1`, [returnId]).catch((error: unknown) => {
        if ((error as { code?: string }).code === '42501') return { rowCount: 0 };
        throw error;
      });
      if (rows.rowCount !== 0) holding.push(table);
    }
    return holding;
  };
  const named = async ({ returnId }: CaseFile) =>
    (await partner.query<{ sealed: Buffer | null }>('SELECT sealed FROM handover_persons($1)', [returnId])).rows.map(
      ({ sealed }) => sealed !== null,
    );

  test('it finds the case and its own promise; from the approval on the journeys, and who it is, as long as the person agrees', async () => {
    const file = await registered({ threatsReceived: 'yes' });
    await intake.outside.query(
      `WITH planned AS (INSERT INTO journey (journey_id, version, organisation, sealed, departs_at, arrives_at, cancelled, recorded_by, recorded_at)
         VALUES (gen_random_uuid(), 1, 'authority-north', $2, now(), now() + interval '2 hours', false, 'olga', now()) RETURNING journey_id, version)
       INSERT INTO journey_return (journey_id, version, return_id, sealed_key) SELECT journey_id, version, $1, $2 FROM planned`,
      [file.returnId, Buffer.alloc(40, 1)],
    );
    const always = ['planned_return', 'support_confirmation'];
    expect([await found(file), await named(file)]).toEqual([always, []]);
    await intake.act('omar.officer', file, 'decision', APPROVE);
    expect([await found(file), await named(file)]).toEqual([['journey_return', ...always], [true]]);
    const { rows } = await partner.query('SELECT facts, languages FROM handover_facts($1)', [file.returnId]);
    expect(rows).toEqual([{ facts: {}, languages: ['fr'] }]);

    await say(file, 'CN-02', false);
    expect([await found(file), await named(file)]).toEqual([always, []]);
    const unasked = await registered({}, [], false);
    await intake.act('omar.officer', unasked, 'decision', APPROVE);
    expect([await found(unasked), await named(unasked)]).toEqual([always, []]);
  });

  test('it records no fact, paper, consent or decision, takes nothing back, and makes no case its own', async () => {
    const file = await registered();
    await intake.act('omar.officer', file, 'decision', APPROVE);
    const { rows } = await intake.outside.query<{ actId: string }>(
      `SELECT act_id AS "actId" FROM act WHERE return_id = $1 AND kind = 'approve'`,
      [file.returnId],
    );
    const act =
      (kind: string, retracts: string | null = null) =>
      () =>
        partner.query(
          `INSERT INTO act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at, retracts)
         VALUES (gen_random_uuid(), $1, $2, 'officer', 'carla', 'ngo-harbour', 'account', now(), now(), $3)`,
          [file.returnId, kind, retracts],
        );
    for (const attempt of [
      act('revise'),
      act('stop', rows[0]!.actId),
      () =>
        partner.query(
          `INSERT INTO consent (consent_id, return_id, person_ref, code, given, at, act_id)
         SELECT gen_random_uuid(), $1, gen_random_uuid(), 'CN-02', true, now(), gen_random_uuid()`,
          [file.returnId],
        ),
      () => partner.query(`UPDATE planned_return SET organisation = 'ngo-harbour' WHERE return_id = $1`, [file.returnId]),
      () => partner.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]),
    ])
      await expect(attempt()).rejects.toMatchObject({ code: '42501' });
  });

  test('it halts the return all the same, and opens name and contact in an emergency', async () => {
    const file = await registered();
    await intake.act('omar.officer', file, 'decision', APPROVE);
    const halted = await intake.post('carla.coordinator', `/api/returns/${file.caseRef}/stop`, {
      reasons: 'Somebody waits at the station.',
    });
    expect([halted.status, halted.body.state, halted.body.reasons]).toEqual([201, 'suspended', []]);
    const emergency = `/api/returns/${file.caseRef}/emergency-access`;
    const reasons = 'She has not come to the meeting point, and nobody answers.';
    expect((await intake.post('casper.caseworker', emergency, { reasons })).status).toBe(201);
    expect((await intake.get('casper.caseworker', emergency)).body).toMatchObject([{ identity: IDENTITY }]);
  });

  test('a partner opens twenty cases a day in an emergency, under however many names', async () => {
    const files = await Promise.all(Array.from({ length: 21 }, () => registered({}, [], true, { contact: IDENTITY.contact })));
    const reasons = 'She has not come to the meeting point, and nobody answers.';
    const open = ({ caseRef }: CaseFile, n: number) =>
      intake.post(
        { sub: `alias-${n}`, organisation: 'ngo-harbour', roles: ['partner-caseworker'] },
        `/api/returns/${caseRef}/emergency-access`,
        { reasons },
      );
    const aDayPasses = () =>
      intake.outside.query(
        `UPDATE emergency_access SET opened_at = opened_at - interval '25 hours', expires_at = expires_at - interval '25 hours'`,
      );
    await aDayPasses();
    const answers = await Promise.all(files.map(open));
    expect(answers.filter(({ status }) => status !== 201).map(({ body }) => body.type)).toEqual(['/problems/too-many-emergencies']);
    expect((await open(files[answers.findIndex(({ status }) => status === 201)]!, 0)).status).toBe(201);
    await aDayPasses();
    expect((await open(files[answers.findIndex(({ status }) => status === 409)]!, 0)).status).toBe(201);
  });

  test('an emergency goes before the approval, never before her word; what it opened is deleted like a handover', async () => {
    const sibling = {
      role: 'accompanying',
      relation: 'sibling',
      identity: { names: [{ full: 'Invented Brother' }], birthDate: '1940-05-06' },
    };
    const file = await registered({}, [sibling], false);
    const emergency = `/api/returns/${file.caseRef}/emergency-access`;
    const open = () => intake.post('carla.coordinator', emergency, { reasons: 'We hear that somebody is looking for her.' });
    const shown = async () => (await intake.get('carla.coordinator', emergency)).body;
    const atThePrompt = async () => (await partner.query('SELECT FROM person_identity WHERE return_id = $1', [file.returnId])).rowCount;
    expect((await open()).body).toMatchObject({ status: 403, type: '/problems/not-consented' });
    await say(file, 'CN-02', true);
    expect((await open()).status).toBe(201);
    expect(await shown()).toMatchObject([{ role: 'principal', identity: IDENTITY }]);
    await intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: 'The return is given up after all.' });
    await until(() => toldToDelete(file).length > 0);
    expect(toldToDelete(file)).toMatchObject([{ reasons: ['handover-over'], ...TO_DELETE }]);
    await partner.query(`SELECT set_config('app.user_id', $1, false)`, [`${intake.issuer.issuers[0]?.issuer ?? ''}|carla.coordinator`]);
    expect(await atThePrompt()).toBe(1);
    const stillOpen = async () => (await extent('carla.coordinator', file)).body.inEmergency;
    expect(await stillOpen()).toEqual([file.principal]);
    await say(file, 'CN-02', false);
    expect(await stillOpen()).toEqual([]);
    expect([await shown(), await atThePrompt()]).toMatchObject([{ type: '/problems/not-consented' }, 0]);
  });
});

// Last, since a year passes.
test('whoever has read the handover of somebody who left deletes it when the time of the file is over, and nobody is told twice', async () => {
  const [stayed, abroad] = [await handedOver(), await handedOver()];
  await intake.act('olga.officer', abroad, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  const closing = { reason: 'transferred', explanation: 'This is how the case came to its end.' };
  for (const file of [stayed, abroad]) expect((await intake.act('sara.senior', file, 'closing', closing)).body.state).toBe('closed');
  await intake.clock.advance({ days: 367 });
  const erasures = intake.app.get(ErasureService);
  await erasures.planRetention();
  while ((await erasures.eraseDue(new Portions())) > 0);
  await until(() => toldToDelete(abroad).length > 0);
  const over = { reasons: ['handover-over'], ...TO_DELETE };
  expect([stayed, abroad].map(toldToDelete)).toMatchObject([[over], [over]]);
});
