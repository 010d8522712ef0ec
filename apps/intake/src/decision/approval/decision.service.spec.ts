import { randomUUID } from 'node:crypto';
import { FAMILY_TRACING, ReturnApproved, ReturnRevised, ReturnRefused } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { SIGNED, until, testNow } from '@safeguard/testing';
import type { TestUser } from '@safeguard/testing';
import pg from 'pg';
import { ActingIntake, APPROVE, REASONS, REFUSE } from '../../../test/acting-intake.js';
import { act, addPerson, addRequest, addReview, approve, actAs, DIGEST, OLGA, OMAR, SARA, revise } from '../../../test/case-file.js';
import type { CaseFile, Given } from '../../../test/case-file.js';
import { BASELINE_SERVICES, safeguards } from '../../../test/snapshots.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(async () => {
  await actAs(intake.acts, OLGA);
  for (const { neighbour: peer } of [intake.countryRisk, intake.partner]) {
    peer.answer = { stands: true, reasons: [] };
    peer.meanwhile = () => Promise.resolve();
    peer.questions.length = 0;
  }
});

const MACHINE = { sub: 'case-system', organisation: 'authority-north', roles: ['officer'] };
const machineToken = () => intake.issuer.forgedToken(MACHINE, { claims: { client_id: 'case-system' } });
const OBJECTION = { grounds: 'The person told us of threats that the file does not hold.' };
const codesOf = (body: { obstacles: { code: string }[] }): string[] => body.obstacles.map(({ code }) => code);
const SECOND = { reasons: 'I read the file for myself and agree with the proposal.' };

describe('approval', () => {
  test('the freshness check uses the revision’s exact millisecond, even if a float falls just below it', async () => {
    const [file, recordedAt] = [await intake.given(), '2038-06-01T12:00:00.002Z'];
    await intake.outside.query('UPDATE return_revision SET recorded_at = $2 WHERE return_id = $1', [file.returnId, recordedAt]);
    await intake.act('olga.officer', file, 'decision', APPROVE);
    expect(intake.countryRisk.neighbour.questions).toEqual([expect.objectContaining({ recordedAt })]);
  });

  test('one officer approves a ready case (V-0) after both peer services confirm that the review and support are valid', async () => {
    const file = await intake.given();
    const response = await intake.act('olga.officer', file, 'decision', APPROVE);
    expect(response.body).toMatchObject({
      state: 'approved',
      revision: 1,
      approved: true,
      secondApprovalDueAt: null,
      caseRef: file.caseRef,
    });
    expect(response.status).toBe(200);
    const { rows } = await intake.outside.query('SELECT recorded_at FROM return_revision WHERE return_id = $1', [file.returnId]);
    const recordedAt = rows[0].recorded_at.toISOString();
    expect(intake.countryRisk.neighbour.questions).toEqual([
      expect.objectContaining({ caseRef: file.caseRef, revision: 1, recordedAt, reviewId: file.reviewId }),
    ]);
    expect(intake.partner.neighbour.questions).toEqual([
      expect.objectContaining({ caseRef: file.caseRef, recordedAt, confirmationIds: [file.confirmationId] }),
    ]);
    expect(await intake.lastMessage(intake.partner, ReturnApproved, file)).toMatchObject({
      revision: 1,
      level: 'standard',
      authority: 'authority-north',
      destinationCountry: 'NG',
    });
    expect(await intake.count('approval', file)).toBe(1);
    const audited = await intake.outside.query('SELECT action, actor FROM audit_entry WHERE subject = $1', [file.caseRef]);
    expect(audited.rows).toContainEqual({ action: 'return.decide', actor: expect.stringMatching(/\|olga\.officer$/) });
  });

  test('an uncleared case is rejected with every blocking condition, and no peer service is asked', async () => {
    const file = await intake.given({
      confirmed: ['SV-01'],
      safeguards: safeguards({
        open: [{ code: 'SG-01', effect: 'absolute-bar' }, 'SG-04', { code: 'SG-10', effect: 'senior-review', standing: 'unanswered' }],
      }),
    });
    await intake.act('mona.monitor', file, 'objections', OBJECTION);
    await intake.act('gabor.guardian', file, 'stop', { reasons: 'Hold.' });
    const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE);
    expect(status).toBe(409);
    expect(body).toMatchObject({ type: '/problems/not-cleared', status: 409 });
    expect(codesOf(body)).toEqual(expect.arrayContaining(['SG-01', 'SG-04', 'SG-10', 'SG-34', 'SV-23', 'G-07']));
    expect(body.obstacles).toContainEqual({ code: 'SG-10', guard: 'G-05', effect: 'senior-review', standing: 'unanswered' });
    expect(intake.countryRisk.neighbour.questions).toEqual([]);
    expect(await intake.count('decision', file)).toBe(0);
  });

  test('without a review there is no approval', async () => {
    const file = await intake.given({ review: false });
    const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE);
    expect([status, codesOf(body)]).toEqual([409, expect.arrayContaining(['G-02'])]);
  });

  test.each([
    ['country-risk', ['country-risk']],
    ['reintegration-partner', ['reintegration-partner']],
  ] as const)(
    'no approval is given while %s cannot answer the freshness check, and operators are alerted (AL-06)',
    async (service, services) => {
      const file = await intake.given();
      (service === 'country-risk' ? intake.countryRisk : intake.partner).neighbour.answer = 'fails';
      const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE);
      expect(status).toBe(503);
      expect(body).toMatchObject({ type: '/problems/standing-unknown', services });
      expect(await intake.count('decision', file)).toBe(0);
      expect(await intake.alert('AL-06', file)).toMatchObject({ severity: 'warning', reasons: ['G-10', service] });
    },
  );

  test('if neither peer service responds, the error names both and arrives within the deadline', async () => {
    const file = await intake.given();
    for (const { neighbour: peer } of [intake.countryRisk, intake.partner]) peer.answer = 'silence';
    const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE);
    expect([status, body.services]).toEqual([503, ['country-risk', 'reintegration-partner']]);
  });

  test('a failed freshness check is a blocking condition that names the service and reasons (G-10)', async () => {
    const file = await intake.given();
    intake.countryRisk.neighbour.answer = { stands: false, reasons: ['profile-changed'] };
    const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE);
    expect(status).toBe(409);
    expect(body.obstacles).toEqual([{ code: 'G-10', guard: 'G-10', service: 'country-risk', reasons: ['profile-changed'] }]);
    expect(await intake.stateOf(file)).toBe('under-review');
  });

  test('an approval must address every open advisory safeguard and, from level elevated up, every counted factor', async () => {
    const file = await intake.given({
      level: 'elevated',
      factors: ['RF-19', 'RF-21?'],
      safeguards: safeguards({ open: [{ code: 'SG-33', effect: 'advisory' }] }),
    });
    const answer = (code: string) => ({ code, text: 'The caseworker meets the person weekly.' });
    const { status, body } = await intake.act('olga.officer', file, 'decision', { ...APPROVE, answers: [answer('RF-19')] });
    expect(status).toBe(422);
    expect(body.errors.map((each: { detail: string }) => each.detail)).toEqual(['RF-21 must be answered', 'SG-33 must be answered']);
    const complete = { ...APPROVE, answers: ['RF-19', 'RF-21', 'SG-33'].map(answer) };
    expect((await intake.act('olga.officer', file, 'decision', complete)).body).toMatchObject({ state: 'approved' });
  });
});

describe('who may decide, and when', () => {
  test('returns 412 for a stale revision, 428 for a missing one, 400 for a malformed one and 422 for short reasons', async () => {
    const file = await intake.given();
    const stale = await intake.act('olga.officer', file, 'decision', APPROVE, { revision: 7 });
    expect([stale.status, stale.body.type, stale.body.revision]).toEqual([412, '/problems/revision-changed', 1]);
    expect((await intake.act('olga.officer', file, 'decision', APPROVE, {})).status).toBe(428);
    expect((await intake.act('olga.officer', file, 'decision', { ...APPROVE, reasons: 'fine' })).status).toBe(422);
    expect((await intake.act('olga.officer', file, 'decision', { ...APPROVE, decidedAt: '2020-01-01' })).status).toBe(422);
    expect((await intake.act('olga.officer', { caseRef: 'no-uuid' }, 'decision', APPROVE)).status).toBe(400);
    expect(await intake.count('decision', file)).toBe(0);
  });

  test('another organisation gets 404, and monitors, representatives and machine accounts cannot decide', async () => {
    const file = await intake.given();
    const status = async (user: Parameters<ActingIntake['act']>[0]) => (await intake.act(user, file, 'decision', APPROVE)).status;
    expect(await status('oskar.officer')).toBe(404);
    expect(await status('mona.monitor')).toBe(403);
    expect(await status('rita.representative')).toBe(403);
    const both: TestUser = { sub: 'both', organisation: 'monitor-rapporteur', roles: ['monitor', 'senior-officer'] };
    expect(await status(both)).toBe(403);
    const { default: request } = await import('supertest');
    const machine = await request(intake.app.getHttpServer())
      .post(`/api/returns/${file.caseRef}/decision`)
      .set({ authorization: `Bearer ${await machineToken()}`, 'idempotency-key': randomUUID(), 'if-match': '1' })
      .send(APPROVE);
    expect(machine.status).toBe(403);
    expect(await intake.count('act', file, `kind = 'approve'`)).toBe(0);
  });

  test('the issuer of the risk assessment (EV-01) or the senior note (EV-34) cannot decide', async () => {
    for (const kind of ['EV-01', 'EV-34']) {
      const file = await intake.given();
      const [issuer] = intake.issuer.issuers;
      await intake.outside.query(
        `INSERT INTO evidence (is_written, return_id, evidence_id, revision, kind, outcome, basis, issuer_role, issuer_user, valid_from, act_id)
         VALUES (true, $1, $2, 1, $3, 'favourable', 'issued', 'assessor', $4, guard_now()::date, $5)`,
        [file.returnId, randomUUID(), kind, `${issuer!.issuer}|omar.officer`, await act(intake.acts, file.returnId, 'add-evidence')],
      );
      const refused = await intake.act('omar.officer', file, 'decision', APPROVE);
      expect([refused.status, refused.body.type]).toEqual([403, '/problems/separation-of-duties']);
      expect((await intake.act('olga.officer', file, 'decision', APPROVE)).status).toBe(200);
    }
  });

  test.each([
    ['favourable', { approved: true }],
    ['adverse', { refusals: ['freer-decides'] }],
  ])('an expired senior note bars its author; after they retract one that is %s, the decision returns %j', async (outcome, then) => {
    const [file, note] = [await intake.given(), randomUUID()];
    await intake.outside.query(
      `INSERT INTO evidence (is_written, return_id, evidence_id, revision, kind, outcome, basis, issuer_role, issuer_user, valid_from, valid_until, act_id)
       VALUES (true, $1, $2, 1, 'EV-34', $3, 'issued', 'senior-officer', $4, guard_now()::date - 9, guard_now()::date - 2, $5)`,
      [
        file.returnId,
        note,
        outcome,
        `${intake.issuer.issuers[0]!.issuer}|sara.senior`,
        await act(intake.acts, file.returnId, 'add-evidence'),
      ],
    );
    expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body).toMatchObject({ refusals: ['note-author-decides'] });
    expect((await intake.act('sara.senior', file, `evidence/${note}/retraction`, { reasons: REASONS })).body).toMatchObject({
      revision: 2,
    });
    await addReview(intake.projections, file, { version: 2, revision: 2 });
    await addRequest(intake.projections, file.returnId, 2, BASELINE_SERVICES);
    expect((await intake.act('sara.senior', file, 'decision', APPROVE, { revision: 2 })).body).toMatchObject(then);
  });

  test('a draft cannot be decided', async () => {
    const [returnId, caseRef] = [randomUUID(), randomUUID()];
    await intake.acts.query(
      `INSERT INTO planned_return (return_id, case_ref, organisation, revision, state, state_as_of, state_since, registered_at)
       VALUES ($1, $2, 'authority-north', 0, 'draft', guard_now(), guard_now(), guard_now())`,
      [returnId, caseRef],
    );
    expect((await intake.act('olga.officer', { caseRef }, 'decision', APPROVE)).body).toMatchObject({ type: '/problems/not-submitted' });
  });
});

describe('the cooling-off period (T-09)', () => {
  const turnOf = async ({ caseRef }: { caseRef: string }): Promise<unknown> =>
    (await intake.get('olga.officer', `/api/returns/${caseRef}`)).body.turn;

  test('after consent is withdrawn, a forced return is blocked for thirty days and then needs a revision', async () => {
    const file = await intake.given();
    await intake.outside.query(`UPDATE return_revision SET facts = facts || '{"consentStatus": "given"}' WHERE return_id = $1`, [
      file.returnId,
    ]);
    await revise(intake.acts, file.returnId, 2, { ownWish: false });
    await intake.outside.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    await addReview(intake.projections, file, { version: 2, revision: 2 });
    await addRequest(intake.projections, file.returnId, 2, BASELINE_SERVICES);
    const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE, { revision: 2 });
    expect([status, codesOf(body)]).toEqual([409, ['T-09']]);
    await intake.outside.query(`UPDATE planned_return SET state = 'ready-for-decision', state_reasons = '{}' WHERE return_id = $1`, [
      file.returnId,
    ]);
    const listed = async (): Promise<unknown> => (await intake.get('olga.officer', `/api/returns?q=${file.caseRef}`)).body.items[0].reasons;
    expect([await turnOf(file), await listed()]).toMatchObject([{ about: 'consent', codes: ['T-09'] }, ['T-09']]);
    const shown = [
      (await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body,
      ...(await intake.get('olga.officer', `/api/returns?q=${file.caseRef}`)).body.items,
    ];
    expect(shown.map(({ stage }) => stage)).toEqual(['cooling-off', 'cooling-off']);
    expect((await intake.act('olga.officer', file, 'decision', REFUSE, { revision: 2 })).body).toMatchObject({ state: 'refused' });
  });

  test('evidence that turns consent into a refusal also starts the period, which the database enforces', async () => {
    const file = await intake.given();
    const facts = (revision: number, consentStatus: string) =>
      intake.outside.query(`UPDATE return_revision SET facts = facts || $3 WHERE return_id = $1 AND revision = $2`, [
        ...[file.returnId, revision],
        { consentStatus },
      ]);
    await facts(1, 'given');
    await revise(intake.acts, file.returnId, 2);
    await facts(2, 'refused');
    await revise(intake.acts, file.returnId, 3, { ownWish: false });
    await facts(3, 'refused');
    await intake.outside.query('UPDATE planned_return SET revision = 3 WHERE return_id = $1', [file.returnId]);
    const reviewId = await addReview(intake.projections, file, { version: 2, revision: 3 });
    await addRequest(intake.projections, file.returnId, 3, BASELINE_SERVICES);
    const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE, { revision: 3 });
    expect([status, codesOf(body)]).toEqual([409, ['T-09']]);
    const actId = await act(intake.acts, file.returnId, 'approve');
    const signed = intake.acts.query(
      `INSERT INTO decision (decision_id, return_id, revision, attempt, step, outcome, decided_by, decided_role, review_id, outcome_digest, answers, decided_at, act_id)
       VALUES ($1, $2, 3, 1, 'first', 'approve', 'olga.officer', 'officer', $3, $4, '[]', guard_now(), $5)`,
      [randomUUID(), file.returnId, reviewId, DIGEST, actId],
    );
    await expect(signed).rejects.toMatchObject({ constraint: 'decision_cleared', message: expect.stringContaining('T-09') });
  });

  test('withdrawing consent to a forced return suspends the return, even if the facts cannot be changed', async () => {
    const file = await intake.given({ ownWish: false });
    const personRef = await addPerson(intake.acts, file);
    await intake.outside.query(`UPDATE return_revision SET facts = facts || $2 WHERE return_id = $1`, [
      file.returnId,
      { consentStatus: 'given', familyInvolved: 'no', traffickerRelation: 'family' },
    ]);
    expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ state: 'approved' });
    const back = await intake.act('olga.officer', file, 'consents', { personRef, code: 'CN-01', given: false, whose: 'person' }, {});
    expect(back.body).toMatchObject({ state: 'suspended', revision: 1 });
    expect(codesOf((await intake.act('omar.officer', file, 'reconfirmation', SECOND)).body)).toContain('T-09');
    expect(await turnOf(file)).toMatchObject({ about: 'consent', codes: ['T-09'] });
  });
});

describe('a consent refusal is always recorded', () => {
  const REMOVED = { by: 'person', knownThrough: 'person', account: 'Left alone.' };

  async function approved(facts: object = {}) {
    const file = await intake.given();
    const personRef = await addPerson(intake.acts, file);
    await intake.outside.query(`UPDATE return_revision SET facts = facts || $2 WHERE return_id = $1`, [file.returnId, facts]);
    expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ state: 'approved' });
    const refuseConsent = (code: string) =>
      intake.act('olga.officer', file, 'consents', { personRef, code, given: false, document: 'note 4' }, {});
    return { file, no: refuseConsent };
  }

  test.each([
    ['CN-02', 'shareWithPartner', 'yes', 'no'],
    ['CN-03', 'shareWithOriginAuthorities', 'yes', 'no'],
    ['CN-05', 'monitoringChoice', 'accepted', 'declined'],
  ])('for %s without the key store, and the return is reviewed again', async (code, fact, before, after) => {
    const { file, no: refuseConsent } = await approved({ [fact]: before });
    await intake.keys.whileUnavailable(async () => {
      expect((await refuseConsent(code)).body).toMatchObject({ state: 'suspended', revision: 2 });
      expect((await refuseConsent(code)).body).toMatchObject({ revision: 2 });
    });
    await until(() => intake.partner.neighbour.of(ReturnRevised, file.caseRef).length > 0);
    expect(intake.partner.neighbour.of(ReturnRevised, file.caseRef)).toMatchObject([{ facts: { [fact]: after } }]);
    expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body.facts[fact]).toBe(after);
    expect((await intake.act('omar.officer', file, 'reconfirmation', SECOND, { revision: 2 })).status).toBe(409);
  });

  test('refusing the return in transit while the key store is down raises an alert and reports the text as lost', async () => {
    const { file, no: refuseConsent } = await approved({ consentStatus: 'given' });
    await intake.act('olga.officer', file, 'departure-outside', REMOVED, {});
    await intake.keys.whileUnavailable(async () => expect((await refuseConsent('CN-01')).body.wordsLost).toBe(true));
    expect(await intake.alert('AL-36', file)).toMatchObject({ reasons: ['SG-23'] });
    expect((await refuseConsent('CN-07')).body.wordsLost).toBe(false);
  });

  test('even if older facts contradict each other', async () => {
    const { no: refuseConsent } = await approved({ shareWithPartner: 'yes', familyInvolved: 'no', traffickerRelation: 'family' });
    expect((await refuseConsent('CN-02')).body).toMatchObject({ state: 'suspended', revision: 2 });
  });

  test('a refusal of the return is recorded even if the key store rejects SQL statements', async () => {
    const [said, checked] = [await approved(), await approved()];
    const store = new pg.Client({ connectionString: intake.keys.superUrl });
    await store.connect();
    await store.query('ALTER TABLE case_key RENAME TO away');
    const check = { kind: 'consent', outcome: 'fails', document: 'note 4' };
    const answers = [await said.no('CN-01'), await intake.act('olga.officer', checked.file, 'rechecks', check)];
    await store.query('ALTER TABLE away RENAME TO case_key');
    await store.end();
    expect(answers.map(({ body }) => body.state)).toEqual(['suspended', 'suspended']);
    for (const { file } of [said, checked])
      expect((await intake.act('omar.officer', file, 'reconfirmation', SECOND)).text).toContain('SG-23');
  });

  test('a refusal is accepted against a stale revision, but a favourable entry is not', async () => {
    const { file } = await approved();
    const stale = async (what: string, body: object) => (await intake.act('olga.officer', file, what, body, { revision: 7 })).body;
    const tracing = { service: FAMILY_TRACING, document: 'note 4' };
    expect(await stale('service-choices', { ...tracing, choice: 'accepted' })).toMatchObject({ status: 412 });
    expect(await stale('rechecks', { kind: 'fitness', outcome: 'holds' })).toMatchObject({ status: 412 });
    expect(await stale('rechecks', { kind: 'fitness', outcome: 'fails' })).toMatchObject({ state: 'suspended' });
    expect(await stale('service-choices', { ...tracing, choice: 'declined-after-counselling' })).toHaveProperty('actId');
  });
});

test('a monitor cannot record a notification, a pre-departure check or a withdrawal', async () => {
  const file = await intake.given();
  await intake.act('olga.officer', file, 'decision', APPROVE);
  // The monitor's organisation may have lawyers and counsellors, who get access only by invitation.
  for (const role of ['monitor', 'counsellor']) {
    const user: TestUser = { sub: 'milan', organisation: 'monitor-rapporteur', roles: [role] };
    const refused = role === 'monitor' ? 403 : 404;
    const notification = { told: ['person'], language: 'fr', understood: true, copyHandedOver: true };
    expect((await intake.act(user, file, 'notified', notification)).status).toBe(refused);
    expect((await intake.act(user, file, 'rechecks', { kind: 'consent', outcome: 'holds' })).status).toBe(refused);
    expect((await intake.act(user, file, 'withdrawal', { by: 'person', reasons: 'The person wants to end it.' })).status).toBe(refused);
  }
});

describe('two signatures', () => {
  const high: Given = { level: 'high' };

  test('level high needs an officer and a different senior officer, and the approval is announced with the second signature', async () => {
    const file = await intake.given(high);
    const first = await intake.act('sonja.senior', file, 'decision', APPROVE);
    expect(first.body).toMatchObject({ state: 'ready-for-decision', approved: false, reasons: ['T-06'] });
    expect(Date.parse(first.body.secondApprovalDueAt)).toBeGreaterThan(testNow().getTime() + 2 * 86_400_000);
    expect(await intake.count('approval', file)).toBe(0);

    expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body).toMatchObject({ type: '/problems/second-approval-pending' });
    expect((await intake.act('omar.officer', file, 'second-approval', SECOND)).status).toBe(403);
    const same = await intake.act('sonja.senior', file, 'second-approval', SECOND);
    expect([same.status, same.body.type, same.body.refusals]).toEqual([403, '/problems/separation-of-duties', ['same-person']]);
    expect(intake.partner.neighbour.of(ReturnApproved, file.caseRef)).toEqual([]);
    // The first signer's worklist does not show the case as their turn, or as awaiting their signature.
    const isTurnOf = async (user: Parameters<ActingIntake['get']>[0], among = ''): Promise<unknown> => {
      const { items } = (await intake.get(user, `/api/returns?state=ready-for-decision${among}`)).body;
      return (items as { caseRef: string; yourTurn: boolean }[]).find(({ caseRef }) => caseRef === file.caseRef)?.yourTurn;
    };
    expect([await isTurnOf('sonja.senior'), await isTurnOf('sara.senior')]).toEqual([false, true]);
    const waiting = '&awaitsSecondSignature=true';
    expect([await isTurnOf('sonja.senior', waiting), await isTurnOf('sara.senior', waiting)]).toEqual([undefined, true]);
    const counted = async (user: Parameters<ActingIntake['get']>[0]): Promise<number> =>
      (await intake.get(user, '/api/returns/counts')).body.awaitsSecondSignature;
    expect(await counted('sara.senior')).toBe((await counted('sonja.senior')) + 1);

    const second = await intake.act('sara.senior', file, 'second-approval', SECOND);
    expect(second.body).toMatchObject({ state: 'approved', approved: true });
    expect(await intake.count('decision', file)).toBe(2);
  });

  test('a signature is rejected if the outcome or proposal changed since it was read, but a refusal is accepted', async () => {
    const file = await intake.given(high);
    const early = await intake.read('olga.officer', file);
    await addReview(intake.projections, file, { ...high, version: 2, digest: '7'.repeat(64) });
    expect((await intake.act('olga.officer', file, 'decision', { ...APPROVE, ...early })).status).toBe(412);
    await intake.act('olga.officer', file, 'decision', { ...APPROVE, ...(await intake.read('olga.officer', file)) });
    const read = await intake.read('sara.senior', file);
    expect(
      (await intake.act('selim.senior', file, 'decision/question', { question: 'Who will meet her when the flight is late?' })).ok,
    ).toBe(true);
    const answers = [{ code: 'question', text: 'The duty desk of the partner waits all night.' }];
    expect((await intake.act('omar.officer', file, 'decision', { ...APPROVE, answers })).status).toBe(200);
    expect((await intake.act('sara.senior', file, 'second-approval', { ...SECOND, ...read })).status).toBe(412);
    expect((await intake.act('sara.senior', file, 'decision', { ...REFUSE, ...early })).body).toMatchObject({ state: 'refused' });
  });

  test('a question voids the first signature, the next proposal must answer it, and the timeline shows both', async () => {
    const file = await intake.given(high);
    const preview = async (user: Parameters<ActingIntake['get']>[0]) =>
      (await intake.get(user, `/api/returns/${file.caseRef}/decision`)).body;
    expect(await preview('olga.officer')).toEqual({
      step: 'first',
      obstacles: [],
      toAnswer: [],
      first: null,
      question: null,
      refusals: [],
      secondSignatureFor: ['high-risk'],
      unverifiedEvidence: [],
    });
    await intake.act('olga.officer', file, 'decision', APPROVE);
    expect(await preview('olga.officer')).toMatchObject({
      step: 'second',
      obstacles: [{ code: 'role-not-entitled' }, { code: 'same-person' }],
    });
    expect(await preview('sara.senior')).toMatchObject({ step: 'second', obstacles: [], first: { reasons: APPROVE.reasons } });
    expect((await preview('mona.monitor')).first.signedBy).toBeNull();

    const QUESTION = { question: 'Who will meet her when the flight is late?' };
    expect((await intake.act('olga.officer', file, 'decision/question', QUESTION)).status).toBe(403);
    expect((await intake.act('sara.senior', file, 'decision/question', QUESTION)).body).toMatchObject({ reasons: [] });
    expect((await intake.act('selim.senior', file, 'decision/question', QUESTION)).body).toMatchObject({
      type: '/problems/no-first-approval',
    });
    expect((await intake.act('selim.senior', file, 'second-approval', SECOND)).status).toBe(409);
    expect(await preview('olga.officer')).toMatchObject({ step: 'first', toAnswer: ['question'], question: { text: QUESTION.question } });

    expect((await intake.act('omar.officer', file, 'decision', APPROVE)).status).toBe(422);
    const answers = [{ code: 'question', text: 'The duty desk of the partner waits all night.' }];
    expect((await intake.act('omar.officer', file, 'decision', { ...APPROVE, answers })).body).toMatchObject({ approved: false });
    expect(await preview('sara.senior')).toMatchObject({ question: null, first: { answers } });
    expect((await intake.act('sara.senior', file, 'second-approval', SECOND)).body).toMatchObject({ state: 'approved' });
    const { entries } = (await intake.get('mona.monitor', `/api/returns/${file.caseRef}/timeline`)).body;
    expect(entries).toContainEqual(expect.objectContaining({ kind: 'approve', answers }));
  });

  test('level critical needs two senior officers, and an officer cannot propose', async () => {
    const file = await intake.given({ level: 'critical' });
    const officer = await intake.act('olga.officer', file, 'decision', APPROVE);
    expect([officer.status, officer.body.type]).toEqual([403, '/problems/not-entitled']);
    expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
    expect((await intake.act('selim.senior', file, 'second-approval', SECOND)).body).toMatchObject({ state: 'approved' });
  });

  test('a child at standard level needs two signatures', async () => {
    const file = await intake.given({ child: true });
    expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({
      approved: false,
      state: 'ready-for-decision',
    });
    expect((await intake.act('selim.senior', file, 'second-approval', SECOND)).body).toMatchObject({ state: 'approved' });
  });

  test('a second signature is rejected without a first, or for another revision', async () => {
    const file = await intake.given(high);
    expect((await intake.act('sara.senior', file, 'second-approval', SECOND)).body).toMatchObject({ type: '/problems/no-first-approval' });
    await intake.act('olga.officer', file, 'decision', APPROVE);
    expect((await intake.act('sara.senior', file, 'second-approval', SECOND, { revision: 2 })).status).toBe(412);
  });

  test('an objection lodged after the first signature blocks the second signature', async () => {
    const file = await intake.given(high);
    await intake.act('olga.officer', file, 'decision', APPROVE);
    await intake.act('rita.representative', file, 'objections', OBJECTION); // The representative has no access to this case.
    expect((await intake.act('mona.monitor', file, 'objections', OBJECTION)).body).toMatchObject({ state: 'blocked', reasons: ['G-07'] });
    const second = await intake.act('sara.senior', file, 'second-approval', SECOND);
    expect([second.status, codesOf(second.body)]).toEqual([409, ['G-07']]);
    expect(await intake.count('approval', file)).toBe(0);
  });

  test('if a review changes the outcome after the first signature, the approval must be proposed again', async () => {
    const file = await intake.given(high);
    await intake.act('olga.officer', file, 'decision', APPROVE);
    await addReview(intake.projections, file, { level: 'high', version: 2, digest: 'e'.repeat(64) });
    const second = await intake.act('sara.senior', file, 'second-approval', SECOND);
    expect([second.status, codesOf(second.body)]).toEqual([409, ['outcome-changed']]);
    expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
    expect((await intake.act('sara.senior', file, 'second-approval', SECOND)).body).toMatchObject({ state: 'approved' });
  });
});

describe('refusal', () => {
  test.each([
    ['critical and blocked', { level: 'critical', safeguards: safeguards({ open: ['SG-03'] }) }],
    ['without a review', { review: false }],
    ['ready', {}],
  ] as const)('is open to an officer: %s', async (_, given) => {
    const file = await intake.given(given);
    const response = await intake.act('olga.officer', file, 'decision', REFUSE);
    expect(response.body).toMatchObject({ state: 'refused', approved: false });
    await until(() => intake.partner.neighbour.of(ReturnRefused, file.caseRef).length > 0);
    expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({
      type: '/problems/not-decidable',
      state: 'refused',
    });
    expect((await intake.act('olga.officer', file, 'decision', REFUSE)).status).toBe(409);
    expect(intake.countryRisk.neighbour.questions).toEqual([]);
  });

  test('can refer the person for protection, which raises an alert and is recorded', async () => {
    const file = await intake.given();
    const approval = await intake.act('olga.officer', file, 'decision', { ...APPROVE, referForProtection: true });
    expect([approval.status, approval.body.errors]).toEqual([422, [expect.objectContaining({ pointer: '#/referForProtection' })]]);
    const refusal = await intake.act('olga.officer', file, 'decision', { ...REFUSE, referForProtection: true });
    expect(refusal.body).toMatchObject({ state: 'refused' });
    expect(await intake.alert('AL-65', file)).toMatchObject({
      audience: expect.arrayContaining([expect.objectContaining({ role: 'senior-officer' })]),
    });
    const { body } = await intake.get('olga.officer', `/api/returns/${file.caseRef}/decision`);
    expect(body.refusals).toMatchObject([{ referredForProtection: true }]);

    const listedStep = async () => (await intake.get('olga.officer', `/api/returns?q=${file.caseRef}`)).body.items[0].nextStep.action;
    const notify = (whom: string) =>
      intake.act('olga.officer', file, 'notified', { told: [whom], language: 'sq', understood: true, copyHandedOver: true });
    expect(await listedStep()).toBe('notify');
    await notify('representative');
    expect(await listedStep()).toBe('notify');
    await notify('person');
    expect(await listedStep()).toBe('protection');
  });

  test('ends an approval, and a later revision reopens the case without restoring the approval', async () => {
    const file = await intake.given();
    await intake.act('olga.officer', file, 'decision', APPROVE);
    expect((await intake.act('omar.officer', file, 'decision', REFUSE)).body).toMatchObject({ state: 'refused' });
    await actAs(intake.acts, { user: `${intake.issuer.issuers[0]!.issuer}|olga.officer` });
    await revise(intake.acts, file.returnId, 2);
    await intake.outside.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    const again = await intake.act('omar.officer', file, 'decision', APPROVE, { revision: 2 });
    expect([again.status, codesOf(again.body)]).toEqual([409, expect.arrayContaining(['G-02'])]);
    await addReview(intake.projections, file, { version: 2, revision: 2 });
    await addRequest(intake.projections, file.returnId, 2, BASELINE_SERVICES);
    // The user who reopened another officer's refusal cannot approve the return.
    const alone = await intake.act('olga.officer', file, 'decision', APPROVE, { revision: 2 });
    expect([alone.status, alone.body.refusals]).toEqual([403, ['freer-decides']]);
    expect((await intake.act('omar.officer', file, 'decision', APPROVE, { revision: 2 })).body).toMatchObject({ approved: false });
  });

  test('can be reversed only by a new decision, not by new evidence and a reconfirmation', async () => {
    const file = await intake.given({ level: 'high' });
    await intake.act('olga.officer', file, 'decision', APPROVE);
    expect((await intake.act('sara.senior', file, 'second-approval', SECOND)).body).toMatchObject({ state: 'approved' });
    expect((await intake.act('sara.senior', file, 'decision', REFUSE)).body).toMatchObject({ state: 'refused' });
    await actAs(intake.acts, OLGA);
    await revise(intake.acts, file.returnId, 2, { additive: true });
    await intake.outside.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
    await addReview(intake.projections, file, { level: 'high', version: 2, revision: 2 });
    await addRequest(intake.projections, file.returnId, 2, BASELINE_SERVICES);
    const again = await intake.act('selim.senior', file, 'reconfirmation', SECOND, { revision: 2 });
    expect([again.status, codesOf(again.body)]).toEqual([409, ['refused-since-decision']]);
    expect((await intake.act('omar.officer', file, 'decision', APPROVE, { revision: 2 })).body).toMatchObject({ approved: false });
    expect((await intake.act('selim.senior', file, 'second-approval', SECOND, { revision: 2 })).body).toMatchObject({ state: 'approved' });
  });
});

describe('a refusal or question cannot be bypassed', () => {
  const REVISED = { revision: 2 };
  const WITHDRAWAL = { by: 'authority', reasons: 'The plan is given up and made anew.' };
  let token = 200;
  async function reopened(file: CaseFile) {
    const refusal: string = (await intake.act('sara.senior', file, 'decision', REFUSE)).body.actId;
    await actAs(intake.acts, OLGA);
    await revise(intake.acts, file.returnId, 2, { additive: true });
    await intake.outside.query(`UPDATE planned_return SET revision = 2, state = 'under-review' WHERE return_id = $1`, [file.returnId]);
    const reviewId = await addReview(intake.projections, file, { version: 2, revision: 2 });
    await addRequest(intake.projections, file.returnId, 2, BASELINE_SERVICES);
    return { ...file, reviewId, refusal };
  }
  const read = async (file: CaseFile, path = '') => (await intake.get('omar.officer', `/api/returns/${file.caseRef}${path}`)).body;
  const propose = async (file: CaseFile) => (await intake.act('omar.officer', file, 'decision', APPROVE, REVISED)).body;
  const retract = (file: CaseFile, actId: string) =>
    intake.act('sara.senior', file, 'retraction', { actId, reason: 'wrong-case', explanation: REASONS }, {});
  async function refuseAndRetract(file: CaseFile): Promise<CaseFile> {
    await retract(file, (await intake.act('sara.senior', file, 'decision', REFUSE)).body.actId);
    return file;
  }
  async function registeredAgain(file: CaseFile, revision: number): Promise<CaseFile> {
    await addPerson(intake.acts, file, (token += 1));
    expect((await intake.act('olga.officer', file, 'withdrawal', WITHDRAWAL, { revision })).status).toBe(200);
    const next = await intake.given();
    await addPerson(intake.acts, next, token);
    return next;
  }

  test('after a revision, the refusal is shown, a senior officer must also sign, and monitors are alerted', async () => {
    const file = await reopened(await intake.given());
    expect(await propose(file)).toMatchObject({ approved: false });
    expect(await read(file, '/decision')).toMatchObject({ step: 'second', refusals: [{ reasons: REFUSE.reasons }] });
    expect((await intake.act('sara.senior', file, 'second-approval', SECOND, REVISED)).body).toMatchObject({ state: 'approved' });
    expect(await intake.alert('AL-37', file)).toMatchObject({ reasons: ['refusal-overruled'] });
    expect((await read(await registeredAgain(file, 2))).halts).toEqual([]);
  });

  test('a retracted refusal is still shown, another officer must also sign, and monitors are alerted', async () => {
    const file = await refuseAndRetract(await intake.given());
    expect(await intake.alert('AL-37', file)).toMatchObject({ reasons: ['refusal-retracted'] });
    await expect(approve(intake.acts, file, [SARA], { attempt: 2 })).rejects.toThrow('G-01');
    expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
    expect(await read(file, '/decision')).toMatchObject({
      step: 'second',
      refusals: [{ retracted: true, reasons: null, unreadable: false }],
    });
    expect((await intake.act('sara.senior', file, 'second-approval', SECOND)).body).toMatchObject({ state: 'approved' });
  });

  test('the earlier approval cannot be reconfirmed after the refusal is retracted', async () => {
    const file = await intake.given({ level: 'high' });
    await approve(intake.acts, file, [OMAR, SARA]);
    await refuseAndRetract(file);
    expect(codesOf((await intake.act('sara.senior', file, 'reconfirmation', SECOND)).body)).toEqual(['refused-since-decision']);
    expect((await intake.outside.query('SELECT is_refused_since($1, 1, 1) AS is', [file.returnId])).rows).toEqual([{ is: true }]);
    await intake.act('omar.officer', file, 'decision', APPROVE);
    expect((await intake.act('sara.senior', file, 'second-approval', SECOND)).body).toMatchObject({ state: 'approved' });
  });

  test('a question must still be answered after the key to its text is lost', async () => {
    const file = await intake.given({ level: 'high' });
    await intake.act('olga.officer', file, 'decision', APPROVE);
    const { body } = await intake.act('sara.senior', file, 'decision/question', { question: 'Who will meet her when the flight is late?' });
    expect(await read(file, '/decision')).toMatchObject({ question: { unreadable: false } });
    await intake.outside.query(`UPDATE act SET sealed = sealed || 'x' WHERE act_id = $1`, [body.actId]);
    expect(await read(file, '/decision')).toMatchObject({ toAnswer: ['question'], question: { text: null, unreadable: true } });
  });

  test('a refusal is still shown after the key to its reasons is lost, and the case can still be decided', async () => {
    const file = await reopened(await intake.given());
    await intake.outside.query(`UPDATE act SET sealed = sealed || 'x' WHERE act_id = $1`, [file.refusal]);
    expect(await read(file, '/decision')).toMatchObject({ step: 'first', refusals: [{ reasons: null, unreadable: true }] });
  });

  test('the person’s letter does not revert to the earlier approval', async () => {
    const file = await intake.given();
    await intake.act('olga.officer', file, 'decision', APPROVE);
    expect(await read(await reopened(file), '/letter?purpose=safeguard-review')).toMatchObject({ type: '/problems/nothing-to-tell' });
  });

  test.each(['half', 'retracted'])('by a %s approval and a new case', async (how) => {
    const file = await reopened(await intake.given());
    const { actId } = await propose(file);
    if (how === 'retracted') {
      await intake.act('selim.senior', file, 'second-approval', SECOND, REVISED);
      await retract(file, actId);
    }
    expect(await read(await registeredAgain(file, 2))).toMatchObject({ halts: ['same-person'], relatedFiles: [{ outcome: 'refused' }] });
  });

  test.each([
    [false, ['same-person']],
    [true, []],
  ])('by a new case after a question, unless a senior officer signed its answer (signed: %s)', async (isSigned, halts) => {
    const file = await intake.given({ level: 'high' });
    await intake.act('olga.officer', file, 'decision', APPROVE);
    await intake.act('sara.senior', file, 'decision/question', { question: 'Who will meet her when the flight is late?' });
    await intake.act('olga.officer', file, 'decision', { ...APPROVE, answers: [{ code: 'question', text: REASONS }] });
    if (isSigned) await intake.act('sara.senior', file, 'second-approval', SECOND);
    expect((await read(await registeredAgain(file, 1))).halts).toEqual(halts);
  });
});

describe('the person’s statement on a refused return', () => {
  async function refused() {
    const facts = { returnBasis: 'voluntary', consentStatus: 'given', shareWithPartner: 'yes' };
    const { body: file } = await intake.post('olga.officer', '/api/returns', { facts, persons: [{ ageBand: '21-29' }] });
    const path = `/api/returns/${String(file.caseRef)}`;
    const read = async (what = '') => (await intake.get('olga.officer', `${path}${what}`)).body;
    const send = async (user: DemoUserName, what: string, body: object) =>
      (await intake.send(what === '' ? 'patch' : 'post', user, `${path}${what}`, body, { revision: (await read()).revision })).body;
    const { actId } = await send('sara.senior', '/decision', REFUSE);
    const recordConsent = (code: string, given = false) =>
      send('olga.officer', '/consents', { ...SIGNED, personRef: file.persons[0].personRef, code, given });
    const guard = async (sql: string) =>
      (await intake.outside.query(`SELECT ${sql} AS is FROM planned_return WHERE case_ref = $1`, [file.caseRef])).rows[0].is;
    return { file, actId, read, send, says: recordConsent, guard };
  }

  test('changes the facts and leaves the return refused, with or without the key store', async () => {
    const { file, read, send, says: recordConsent, guard } = await refused();
    await intake.keys.whileUnavailable(async () => {
      const refuseConsent = { personRef: file.persons[0].personRef, code: 'CN-02', given: false };
      expect((await intake.act('olga.officer', file, 'consents', refuseConsent)).body).toMatchObject({ state: 'refused', revision: 2 });
    });
    expect(await intake.lastMessage(intake.partner, ReturnRevised, file)).toMatchObject({
      refusedRevision: 1,
      facts: { shareWithPartner: 'no' },
    });
    expect(await recordConsent('CN-05', true)).toMatchObject({ state: 'refused', revision: 3 });
    expect(await recordConsent('CN-01')).toMatchObject({ state: 'refused', revision: 4 });
    expect(await guard('is_ended(return_id)')).toBe(true);
    expect(await read('/letter?purpose=safeguard-review')).toMatchObject({ outcome: 'refused' });
    const notification = { told: ['person'], language: 'sq', understood: true, copyHandedOver: true };
    expect(await send('olga.officer', '/notified', notification)).toMatchObject({ state: 'refused' });
    await send('olga.officer', '/departure-outside', { by: 'police', knownThrough: 'carrier', account: 'Put on the plane.' });
    expect(await read()).toMatchObject({ state: 'departed-outside', facts: { shareWithPartner: 'no', consentStatus: 'withdrawn' } });
  });

  test('leaves the return refused when entered as a fact; a user who changes other facts reopens it and cannot sign', async () => {
    const { file, read, send, guard } = await refused();
    const facts = { returnBasis: 'voluntary', consentStatus: 'withdrawn' };
    expect(await send('olga.officer', '', { facts })).toMatchObject({ state: 'refused', revision: 2 });
    expect(await intake.lastMessage(intake.partner, ReturnRevised, file)).toMatchObject({ refusedRevision: 1 });
    expect(await send('omar.officer', '', { facts: { shareWithPartner: 'no', detained: 'yes' } })).toMatchObject({ state: 'under-review' });
    expect(await guard(`conflicting_accounts(return_id, 3, 1, 'first')`)).toEqual([expect.stringContaining('omar')]);
    expect(codesOf(await read('/decision'))).not.toContain('freer-decides');
  });

  test('leaves the return refused when the counsellor repeats a recorded consent refusal', async () => {
    const { send } = await refused();
    await intake.get('konrad.counsellor', '/api/returns');
    await send('olga.officer', '/access', { userId: `${intake.issuer.issuers[0]!.issuer}|konrad.counsellor`, role: 'counsellor' });
    const refuseConsent = { facts: { shareWithPartner: 'no' } };
    await send('olga.officer', '', refuseConsent);
    expect(await send('konrad.counsellor', '', refuseConsent)).toMatchObject({ state: 'refused', revision: 3 });
  });

  test('still applies after the refusal of the return is retracted', async () => {
    const { actId, read, send, says: recordConsent } = await refused();
    await recordConsent('CN-02');
    await send('sara.senior', '/retraction', { actId, reason: 'wrong-case', explanation: REASONS });
    expect(await read()).toMatchObject({ state: 'under-review', facts: { shareWithPartner: 'no' } });
  });
});

describe('concurrent requests', () => {
  test('a double click records one decision and gets the same response, and a different body with that key is rejected', async () => {
    const file = await intake.given();
    const key = randomUUID();
    const clicks = await Promise.all(
      Array.from({ length: 8 }, () => intake.act('olga.officer', file, 'decision', APPROVE, { revision: 1, key })),
    );
    expect(new Set(clicks.map(({ status }) => status))).toEqual(new Set([200]));
    for (const { body } of clicks) expect(body).toEqual(clicks[0]!.body);
    expect(await intake.count('decision', file)).toBe(1);
    const other = await intake.act('olga.officer', file, 'decision', { ...APPROVE, reasons: `${REASONS} Again.` }, { revision: 1, key });
    expect([other.status, other.body.type]).toEqual([409, '/problems/idempotency-key-reused']);
  });

  test('two officers who approve at once create one approval', async () => {
    const file = await intake.given();
    const both = await Promise.all((['olga.officer', 'omar.officer'] as const).map((user) => intake.act(user, file, 'decision', APPROVE)));
    expect(both.map(({ status }) => status).sort()).toEqual([200, 409]);
    expect(await intake.count('approval', file)).toBe(1);
  });

  test('a change that commits during the freshness check is detected under the case lock', async () => {
    const between = async (change: (file: CaseFile) => Promise<unknown>, given: Given = {}) => {
      const file = await intake.given(given);
      intake.partner.neighbour.meanwhile = async () => {
        intake.partner.neighbour.meanwhile = () => Promise.resolve();
        await change(file);
      };
      const { status, body } = await intake.act('olga.officer', file, 'decision', APPROVE);
      expect(await intake.count('approval', file)).toBe(0);
      return [status, body.type, body.obstacles?.map(({ code }: { code: string }) => code)] as const;
    };
    expect(await between((file) => intake.act('mona.monitor', file, 'objections', OBJECTION))).toEqual([
      409,
      '/problems/not-cleared',
      ['G-07'],
    ]);
    expect(await between((file) => intake.act('mona.monitor', file, 'stop', { reasons: 'Wait.' }))).toEqual([
      409,
      '/problems/not-cleared',
      ['stop'],
    ]);
    expect(
      await between((file) =>
        intake.projections.query(`UPDATE support_confirmation SET status = 'withdrawn', version = 2 WHERE return_id = $1`, [file.returnId]),
      ),
    ).toEqual([409, '/problems/not-cleared', expect.arrayContaining(['SG-34', 'SV-23'])]);
    expect(await between((file) => addReview(intake.projections, file, { version: 2 }))).toEqual([409, '/problems/not-cleared', ['G-10']]);
    expect(
      await between(async (file) => {
        await revise(intake.acts, file.returnId, 2);
        await intake.outside.query('UPDATE planned_return SET revision = 2 WHERE return_id = $1', [file.returnId]);
      }),
    ).toEqual([412, '/problems/revision-changed', undefined]);
    expect(
      await between((file) => intake.act('olga.officer', file, 'withdrawal', { by: 'authority', reasons: 'The plan ends here for now.' })),
    ).toEqual([409, '/problems/not-decidable', undefined]);
  });

  test('whichever request wins the race, no approval remains valid after an objection, a stop or a loss of support', async () => {
    const rivals: ((file: CaseFile) => Promise<unknown>)[] = [
      (file: CaseFile) => intake.act('mona.monitor', file, 'objections', OBJECTION),
      (file: CaseFile) => intake.act('milan.monitor', file, 'stop', { reasons: 'Wait.' }),
      (file: CaseFile) =>
        intake.projections.query(`UPDATE support_confirmation SET status = 'withdrawn', version = 2 WHERE return_id = $1`, [file.returnId]),
    ];
    for (let round = 0; round < 24; round += 1) {
      const file = await intake.given();
      const [decision] = await Promise.all([
        intake.act('olga.officer', file, 'decision', APPROVE),
        new Promise((resolve) => setTimeout(resolve, round % 8)).then(() => rivals[round % rivals.length]!(file)),
      ]);
      expect([200, 409]).toContain(decision.status);
      expect(await intake.stateOf(file)).not.toBe('approved');
      const activeApprovals = await intake.count(
        'approval',
        file,
        'NOT EXISTS (SELECT FROM approval_suspension s WHERE s.approval_id = approval.approval_id)',
      );
      expect(activeApprovals).toBe(0);
    }
  });
});

test('T-06: the first signature lapses after three working days and the case is proposed again', async () => {
  const file = await intake.given({ level: 'high' });
  await intake.act('olga.officer', file, 'decision', APPROVE);
  await intake.clock.advance({ days: 6 });
  const late = await intake.act('sara.senior', file, 'second-approval', SECOND);
  expect([late.status, late.body.type]).toEqual([409, '/problems/first-approval-lapsed']);
  expect((await intake.act('omar.officer', file, 'decision', APPROVE)).body).toMatchObject({ approved: false });
  expect((await intake.act('sara.senior', file, 'second-approval', SECOND)).body).toMatchObject({ state: 'approved' });
  expect(await intake.count('decision', file, 'attempt = 2')).toBe(2);
});
