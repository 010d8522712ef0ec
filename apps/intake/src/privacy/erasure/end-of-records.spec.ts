import { randomUUID } from 'node:crypto';
import { changedRecords } from '@safeguard/audit';
import { ConcernRaised, messageOf, ReturnErased } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { DeadLetterAlerts } from '@safeguard/messaging';
import { until } from '@safeguard/testing';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { act, actAs, dayFromNow, OLGA, SARA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import {
  confirmationMessage,
  lapseMessage,
  received,
  renewalMessage,
  requestMessage,
  reviewMessage,
} from '../../../test/running-intake.js';
import { ArrivalService } from '../../case/projections/arrival/arrival.service.js';
import { RiskReviewService } from '../../case/projections/risk-review/risk-review.service.js';
import { SupportService } from '../../case/projections/support/support.service.js';
import { ErasureService } from './erasure.service.js';
import { ErasureWorker } from './erasure.worker.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

const DPO: DemoUserName = 'dina.dpo';
const TEN_YEARS = 3_653;
/** Runs the hourly retention planning and the erasure worker. */
const runDueErasures = async (): Promise<void> => {
  await intake.app.get(ErasureService).planRetention();
  await intake.app.get(ErasureWorker).runDue();
};

async function registered(ageBand: string, facts: object = {}): Promise<CaseFile> {
  const { status, body } = await intake.post('olga.officer', '/api/returns', {
    facts: {
      gender: 'feminine',
      nationalities: ['GE'],
      destinationCountry: 'GE',
      threatsReceived: 'yes',
      returnBasis: 'assisted-voluntary',
      ...facts,
    },
    persons: [{ ageBand }],
    placesOfRisk: [{ place: 'GE-AJ', reason: 'Her uncle lives there' }],
    travelWindow: { earliest: dayFromNow(20), latest: dayFromNow(20) },
  });
  expect([status, body.errors]).toEqual([201, undefined]);
  const { rows } = await intake.outside.query('SELECT return_id FROM planned_return WHERE case_ref = $1', [body.caseRef]);
  return { returnId: rows[0].return_id, caseRef: body.caseRef, reviewId: '', confirmationId: '', organisation: 'authority-north' };
}
async function closed(file: CaseFile): Promise<CaseFile> {
  const explanation = 'Registered under the wrong person.';
  const { body } = await intake.act('sara.senior', file, 'closing', { reason: 'registered-in-error', explanation });
  expect(body.state).toBe('closed');
  return file;
}
async function erased(file: CaseFile): Promise<void> {
  const reasons = 'The person asked for it, and no claim is pending any more.';
  expect((await intake.post(DPO, `/api/returns/${file.caseRef}/erasure`, { reasons, despite: ['danger'] })).status).toBe(202);
  await runDueErasures();
}
const newest = async ({ returnId }: CaseFile) =>
  (await intake.outside.query('SELECT * FROM return_revision WHERE return_id = $1 ORDER BY revision DESC LIMIT 1', [returnId])).rows[0];
const erasureMessages = (file: CaseFile) =>
  Promise.all([intake.countryRisk, intake.partner, intake.notification].map((by) => intake.lastMessage(by, ReturnErased, file)));
const entries = async ({ caseRef }: CaseFile, action: string) =>
  (await intake.outside.query('SELECT detail FROM audit_entry WHERE subject = $1 AND action = $2', [caseRef, action])).rows;
async function findingsOn({ caseRef }: CaseFile): Promise<string[]> {
  const faults: string[] = [];
  for await (const { place, fault } of changedRecords(intake.outside)) if (place.includes(caseRef)) faults.push(fault);
  return faults;
}
/** Lists every table that has rows for the return, including tables added in the future. */
async function tablesNaming({ returnId }: CaseFile): Promise<string[]> {
  const { rows } = await intake.outside.query<{ name: string }>(
    `SELECT c.table_name AS name FROM information_schema.columns c JOIN information_schema.tables t USING (table_schema, table_name)
      WHERE c.table_schema = 'public' AND c.column_name = 'return_id' AND t.table_type = 'BASE TABLE' ORDER BY 1`,
  );
  const counts = await Promise.all(rows.map(async ({ name }) => [name, await intake.count(name, { returnId })] as const));
  return counts.filter(([, count]) => count > 0).map(([name]) => name);
}

/** Inserts a dead letter: a message about the case that intake could not handle. */
const addDeadLetter = ({ caseRef }: Pick<CaseFile, 'caseRef'>, type = 'risk-review.completed', alertKey: string | null = null) =>
  intake.outside.query(
    `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at, alert_key)
     VALUES (gen_random_uuid(), gen_random_uuid(), 'intake.events', $3, 'rejected', 'Error: no', 1, $1, convert_to($2, 'UTF8'), guard_now(), guard_now(), $4)`,
    [{ 'cloudEvents:subject': caseRef }, JSON.stringify({ caseRef, overallLevel: 'critical' }), type, alertKey],
  );
const lettersOf = async ({ caseRef }: Pick<CaseFile, 'caseRef'>) =>
  (await intake.outside.query(`SELECT FROM dead_letter WHERE headers ->> 'cloudEvents:subject' = $1`, [caseRef])).rowCount;

test('dead letters are erased with the person they concern, even if they arrive later', async () => {
  const [file, other] = [await closed(await registered('60-plus')), await registered('60-plus')];
  await addDeadLetter(file);
  await addDeadLetter(other);
  await erased(file);
  expect([await lettersOf(file), await lettersOf(other)]).toEqual([0, 1]);
  await addDeadLetter(file);
  const raise = () => intake.app.get(DeadLetterAlerts).raise(); // In production, this runs every minute and after each dead letter.
  await raise();
  expect([await lettersOf(file), await lettersOf(other)]).toEqual([0, 1]);
  // Adds dead letters that already have an alert, as left by a release that never deleted dead letters. The erasure message itself must
  // still be delivered.
  for (const type of ['risk-review.completed', ReturnErased.type]) await addDeadLetter(file, type, `AL-33:intake:${type}:${file.caseRef}`);
  await raise();
  expect([await lettersOf(file), await lettersOf(other)]).toEqual([1, 1]);
});

test("a dead letter that may protect the person's family is kept and alerted until it is handled", async () => {
  const file = await closed(await registered('60-plus'));
  await addDeadLetter(file, 'concern.raised');
  await erased(file);
  await addDeadLetter(file, 'support.partner-barred');
  await intake.app.get(DeadLetterAlerts).raise();
  const alertCondition = `alert_key LIKE '%${file.caseRef}'`;
  expect((await intake.outside.query(`SELECT FROM dead_letter WHERE ${alertCondition}`)).rowCount).toBe(2);
  await intake.outside.query(
    `UPDATE dead_letter SET settled_at = guard_now(), settled_as = 'replayed', body = NULL WHERE ${alertCondition}`,
  );
  await intake.app.get(DeadLetterAlerts).raise();
  expect(await lettersOf(file)).toBe(2);
  await intake.outside.query(`UPDATE dead_letter SET alert_key = NULL WHERE ${alertCondition}`); // Marks it as handled.
  await intake.app.get(DeadLetterAlerts).raise();
  expect(await lettersOf(file)).toBe(0);
});

test('a message that is replayed before the erasure and fails again after it leaves no alert', async () => {
  const file = await closed(await registered('60-plus'));
  await addDeadLetter(file, 'risk-review.completed', `AL-33:intake:risk-review.completed:${file.caseRef}`);
  const aboutCase = `headers ->> 'cloudEvents:subject' = '${file.caseRef}'`;
  await intake.outside.query(`UPDATE dead_letter SET settled_at = guard_now(), settled_as = 'replayed', body = NULL WHERE ${aboutCase}`);
  await erased(file);
  await intake.outside.query(
    `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at)
     SELECT gen_random_uuid(), gen_random_uuid(), queue, type, reason, error, 1, headers || jsonb_build_object('x-safeguard-replay-of', dead_letter_id),
            '{}', guard_now(), guard_now() FROM dead_letter WHERE ${aboutCase}`,
  );
  for (let minute = 0; minute < 2; minute += 1) await intake.app.get(DeadLetterAlerts).raise();
  expect(await lettersOf(file)).toBe(0);
});

test('a failed message about many cases becomes one dead letter per case, each alerted, erased and replayed separately', async () => {
  const [gone, one, two] = [await closed(await registered('60-plus')), await registered('60-plus'), await registered('60-plus')];
  await intake.countryRisk.publish(renewalMessage([gone, one, two, { caseRef: randomUUID() }], intake.clock.now(), 1));
  expect(await intake.alert('AL-33', one)).toMatchObject({ audience: [{ role: 'operator' }, { organisation: 'authority-north' }] });
  await erased(gone);
  expect([await lettersOf(gone), await lettersOf(one)]).toEqual([0, 1]);
  const all = { type: 'risk-review.renewed', why: 'one of them is nobody’s, the others are sound' };
  expect((await intake.post('otto.operator', '/api/dead-letters/intake/replays', all)).body).toEqual({ replayed: 3 });
  await until(async () => (await intake.count('risk_review', one)) + (await intake.count('risk_review', two)) === 2);
  // A case of unknown authority is not named in an alert, which would otherwise escalate to every authority's senior officers.
  const named = intake.notification.neighbour.events.filter(({ data }) => data['code'] === 'AL-33' && data['caseRef'] !== null);
  expect(named.filter(({ data }) => (data['audience'] as object[]).length === 1)).toEqual([]);
});

test('if few similar cases exist, erasure leaves only codes, and the same commit notifies the other services', async () => {
  const file = await closed(await registered('60-plus'));
  await erased(file);
  expect(await newest(file)).toMatchObject({
    facts: { returnBasis: 'assisted-voluntary' },
    destination_country: null,
    window_latest: null,
  });
  expect(JSON.stringify(await newest(file))).not.toMatch(/GE|threats|60-plus|feminine/);
  expect(await erasureMessages(file)).toEqual(Array(3).fill(expect.objectContaining({ caseRef: file.caseRef, left: 'codes' })));
  expect(await entries(file, 'person.erase')).toContainEqual({ detail: expect.objectContaining({ part: 'file', left: 'codes' }) });
  expect(await findingsOn(file)).toEqual([]);
  const view = await intake.get('olga.officer', `/api/returns/${file.caseRef}`);
  expect([view.status, view.body.state]).toEqual([200, 'closed']);
  const { rows } = await intake.outside.query(`SELECT act_id FROM act WHERE return_id = $1 AND kind = 'close'`, [file.returnId]);
  const back = { actId: rows[0].act_id, reason: 'wrong-case', explanation: 'Another case was meant to be closed.' };
  const reopened = await intake.act('sara.senior', file, 'retraction', back);
  expect([reopened.status, reopened.body.type]).toEqual([409, '/problems/not-retractable']);
});

test("late partner messages do not restore an erased person's destination", async () => {
  const file = await closed(await registered('60-plus'));
  const support = intake.app.get(SupportService);
  await support.applyReportedExclusions(file.caseRef, [randomUUID()]);
  expect(await tablesNaming(file)).toContain('partner_heard_out');
  await erased(file);
  const confirmation = confirmationMessage(file.caseRef, [dayFromNow(20), dayFromNow(20)]);
  await support.requested([received(requestMessage(file.caseRef))]);
  await support.confirmed([received(confirmation)]);
  await support.ended([received(Object.assign(lapseMessage(confirmation), { partnerOut: true }))]);
  expect((await tablesNaming(file)).filter((name) => /^(support|partner)_/.test(name))).toEqual([]);
});

test('erasure removes the partner, its findings, the arrival time and the country profile, but keeps the harm flag', async () => {
  const partnerId = randomUUID();
  const sendPartnerMessages = async ({ caseRef }: CaseFile, version: number): Promise<void> => {
    const at = intake.clock.now();
    const concern = {
      caseRef,
      version,
      partnerId,
      at: at.toISOString(),
      organisation: 'ngo-harbour',
      safety: 'harmed',
      harm: true,
      retrafficking: 'suspected',
      action: 'protection-transfer',
    } as const;
    await intake.app.get(ArrivalService).other('concern', [received(messageOf(ConcernRaised, concern))]);
    await intake.app.get(RiskReviewService).record([received(reviewMessage(caseRef, at, { version, profileVersion: 4711 }))]);
  };
  const scheduledArrivalAt = `${dayFromNow(1)}T07:45:00Z`;
  const outside = { by: 'police', knownThrough: 'partner', account: 'Put on a plane in the night.', scheduledArrivalAt };
  const gone = async (): Promise<CaseFile> => {
    const file = await registered('60-plus');
    await intake.act('olga.officer', file, 'departure-outside', outside, {});
    await intake.act('olga.officer', file, 'diverted', { reasons: 'Weather.', place: 'ACC', scheduledArrivalAt }, {});
    await sendPartnerMessages(file, 1);
    await intake.act('sara.senior', file, 'closing', { reason: 'death', explanation: 'The partner has told of her death.' });
    await erased(file);
    return file;
  };
  const before = await gone();
  const since = await gone();
  await sendPartnerMessages(since, 2);
  for (const [file, harms] of [
    [before, 1],
    [since, 2],
  ] as const) {
    const { body } = await intake.get('mona.monitor', `/api/returns/${file.caseRef}/timeline`);
    expect(JSON.stringify(body.entries)).not.toMatch(/ngo-harbour|harm|suspected|protection/);
    const { rows } = await intake.outside.query(
      `SELECT ARRAY(SELECT DISTINCT partner_id FROM arrival_event WHERE return_id = $1) AS partners,
              ARRAY(SELECT profile_version::int FROM risk_review WHERE return_id = $1) AS profiles,
              ARRAY(SELECT scheduled_arrival_at FROM departure WHERE return_id = $1
                    UNION ALL SELECT scheduled_arrival_at FROM departure_event WHERE return_id = $1) AS landings,
              cardinality(harm_reported($1)) AS harms`,
      [file.returnId],
    );
    expect(rows).toEqual([{ partners: [null], profiles: [0], landings: [null, null], harms }]);
  }
});

test('erasure removes the partner that issued evidence, because it reveals the place', async () => {
  const file = await registered('60-plus');
  const record = { kind: 'EV-03', outcome: 'favourable', basis: 'shown', issuerRole: 'partner', validFrom: dayFromNow(0) };
  await intake.act('olga.officer', file, 'evidence', { ...record, issuer: { partnerId: randomUUID() } });
  await intake.act(
    'sara.senior',
    file,
    'closing',
    { reason: 'registered-in-error', explanation: 'Registered under the wrong person.' },
    { revision: 2 },
  );
  await erased(file);
  const { rows } = await intake.outside.query(
    'SELECT issuer_partner_id AS "partnerId", issuer_mark AS mark FROM evidence WHERE return_id = $1',
    [file.returnId],
  );
  expect(rows).toEqual([{ partnerId: null, mark: null }]);
  expect(await findingsOn(file)).toEqual([]);
});

test('a reduced case keeps no service or risk factor that implies a sensitive fact', async () => {
  const file = await intake.given();
  expect((await intake.act('sara.senior', file, 'decision', APPROVE)).body.state).toBe('approved');
  await intake.outside.query(`SET LOCAL session_replication_role = replica;
    UPDATE approval SET required_services = '{SV-25}' WHERE return_id = '${file.returnId}';
    UPDATE risk_review SET factors = '{RF-17}' WHERE return_id = '${file.returnId}';
    UPDATE return_revision SET added_services = '{SV-25}' WHERE return_id = '${file.returnId}'`);
  await erased(await closed(file));
  for (const table of await tablesNaming(file)) {
    const { rows } = await intake.outside.query(`SELECT * FROM ${table} WHERE return_id = $1`, [file.returnId]);
    expect([table, /SV-25|RF-17/.test(JSON.stringify(rows))]).toEqual([table, false]);
  }
  expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body.state).toBe('closed');
});

test('the facts are kept if five similar cases went to one place in one month', async () => {
  const files = [];
  for (let count = 0; count < 5; count += 1) files.push(await registered('21-29'));
  const file = await closed(files[0]!);
  await erased(file);
  expect(await newest(file)).toMatchObject({ destination_country: 'GE', facts: expect.objectContaining({ threatsReceived: 'yes' }) });
  expect(await erasureMessages(file)).toEqual(Array(3).fill(expect.objectContaining({ left: 'facts' })));
  expect(await findingsOn(file)).toEqual([]);
});

test('the whole record is deleted automatically ten years after closing, unless the case is open or held', async () => {
  const [file, held, open] = [
    await registered('30-59'),
    await registered('30-59', { remedyStatus: 'claim-pending' }),
    await registered('30-59'),
  ];
  await actAs(intake.acts, SARA);
  await act(intake.acts, file.returnId, 'add-evidence');
  await closed(file);
  await closed(held);
  await intake.clock.advance({ days: TEN_YEARS - 2 });
  await runDueErasures();
  expect((await intake.outside.query('SELECT FROM delete_expired_cases($1, 10)', [intake.clock.now()])).rowCount).toBe(0);
  expect(await tablesNaming(file)).toEqual(expect.arrayContaining(['act', 'closing', 'planned_return', 'return_revision']));
  await intake.clock.advance({ days: 3 });
  await runDueErasures();
  expect(await tablesNaming(file)).toEqual([]);
  expect(await entries(file, 'record.end')).toHaveLength(1);
  expect(await entries(file, 'person.erase')).toHaveLength(1);
  expect(await erasureMessages(file)).toEqual(Array(3).fill(expect.objectContaining({ left: 'nothing' })));
  expect(await findingsOn(file)).toEqual([]);
  for (const kept of [held, open]) expect(await tablesNaming(kept)).toEqual(expect.arrayContaining(['person', 'return_revision']));
});
