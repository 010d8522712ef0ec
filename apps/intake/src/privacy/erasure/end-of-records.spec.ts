import { randomUUID } from 'node:crypto';
import { changedRecords } from '@safeguard/audit';
import { ConcernRaised, messageOf, ReturnErased } from '@safeguard/contracts';
import type { DemoUserName } from '@safeguard/identity';
import { DeadLetterAlerts } from '@safeguard/messaging';
import { until } from '@safeguard/testing';
import { ActingIntake } from '../../../test/acting-intake.js';
import { act, becomes, dayFromNow, OLGA, SARA } from '../../../test/case-file.js';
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
beforeEach(() => becomes(intake.acts, OLGA));

const DPO: DemoUserName = 'dina.dpo';
const TEN_YEARS = 3_653;
/** As once an hour, and every quarter of a minute. */
const due = async (): Promise<void> => {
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
  await due();
}
const newest = async ({ returnId }: CaseFile) =>
  (await intake.outside.query('SELECT * FROM return_revision WHERE return_id = $1 ORDER BY revision DESC LIMIT 1', [returnId])).rows[0];
const told = (file: CaseFile) =>
  Promise.all([intake.countryRisk, intake.partner, intake.notification].map((by) => intake.heard(by, ReturnErased, file)));
const entries = async ({ caseRef }: CaseFile, action: string) =>
  (await intake.outside.query('SELECT detail FROM audit_entry WHERE subject = $1 AND action = $2', [caseRef, action])).rows;
async function findingsOn({ caseRef }: CaseFile): Promise<string[]> {
  const faults: string[] = [];
  for await (const { place, fault } of changedRecords(intake.outside)) if (place.includes(caseRef)) faults.push(fault);
  return faults;
}
/** Every table that names a return, whoever adds one. */
async function tablesNaming({ returnId }: CaseFile): Promise<string[]> {
  const { rows } = await intake.outside.query<{ name: string }>(
    `SELECT c.table_name AS name FROM information_schema.columns c JOIN information_schema.tables t USING (table_schema, table_name)
      WHERE c.table_schema = 'public' AND c.column_name = 'return_id' AND t.table_type = 'BASE TABLE' ORDER BY 1`,
  );
  const counts = await Promise.all(rows.map(async ({ name }) => [name, await intake.count(name, { returnId })] as const));
  return counts.filter(([, count]) => count > 0).map(([name]) => name);
}

/** What another service said of the case, and intake could not deal with. */
const lost = ({ caseRef }: Pick<CaseFile, 'caseRef'>, type = 'risk-review.completed', alertKey: string | null = null) =>
  intake.outside.query(
    `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at, alert_key)
     VALUES (gen_random_uuid(), gen_random_uuid(), 'intake.events', $3, 'rejected', 'Error: no', 1, $1, convert_to($2, 'UTF8'), guard_now(), guard_now(), $4)`,
    [{ 'cloudEvents:subject': caseRef }, JSON.stringify({ caseRef, overallLevel: 'critical' }), type, alertKey],
  );
const lettersOf = async ({ caseRef }: Pick<CaseFile, 'caseRef'>) =>
  (await intake.outside.query(`SELECT FROM dead_letter WHERE headers ->> 'cloudEvents:subject' = $1`, [caseRef])).rowCount;

test('what nobody could deal with goes with the person it was about, also when it comes later', async () => {
  const [file, other] = [await closed(await registered('60-plus')), await registered('60-plus')];
  await lost(file);
  await lost(other);
  await erased(file);
  expect([await lettersOf(file), await lettersOf(other)]).toEqual([0, 1]);
  await lost(file);
  const raise = () => intake.app.get(DeadLetterAlerts).raise(); // as every minute, and with each that is given up
  await raise();
  expect([await lettersOf(file), await lettersOf(other)]).toEqual([0, 1]);
  // Told of already, as a version left them that forgot none; word of the erasure itself still has to be heard.
  for (const type of ['risk-review.completed', ReturnErased.type]) await lost(file, type, `AL-33:intake:${type}:${file.caseRef}`);
  await raise();
  expect([await lettersOf(file), await lettersOf(other)]).toEqual([1, 1]);
});

test('what may protect her family stays, and is told of, until somebody has dealt with it', async () => {
  const file = await closed(await registered('60-plus'));
  await lost(file, 'concern.raised');
  await erased(file);
  await lost(file, 'support.partner-barred');
  await intake.app.get(DeadLetterAlerts).raise();
  const standing = `alert_key LIKE '%${file.caseRef}'`;
  expect((await intake.outside.query(`SELECT FROM dead_letter WHERE ${standing}`)).rowCount).toBe(2);
  await intake.outside.query(`UPDATE dead_letter SET settled_at = guard_now(), settled_as = 'replayed', body = NULL WHERE ${standing}`);
  await intake.app.get(DeadLetterAlerts).raise();
  expect(await lettersOf(file)).toBe(2);
  await intake.outside.query(`UPDATE dead_letter SET alert_key = NULL WHERE ${standing}`); // handled
  await intake.app.get(DeadLetterAlerts).raise();
  expect(await lettersOf(file)).toBe(0);
});

test('what was sent again before the erasure, and dies again after it, leaves no alert behind', async () => {
  const file = await closed(await registered('60-plus'));
  await lost(file, 'risk-review.completed', `AL-33:intake:risk-review.completed:${file.caseRef}`);
  const hers = `headers ->> 'cloudEvents:subject' = '${file.caseRef}'`;
  await intake.outside.query(`UPDATE dead_letter SET settled_at = guard_now(), settled_as = 'replayed', body = NULL WHERE ${hers}`);
  await erased(file);
  await intake.outside.query(
    `INSERT INTO dead_letter (dead_letter_id, death_key, queue, type, reason, error, attempts, headers, body, died_at, collected_at)
     SELECT gen_random_uuid(), gen_random_uuid(), queue, type, reason, error, 1, headers || jsonb_build_object('x-safeguard-replay-of', dead_letter_id),
            '{}', guard_now(), guard_now() FROM dead_letter WHERE ${hers}`,
  );
  for (let minute = 0; minute < 2; minute += 1) await intake.app.get(DeadLetterAlerts).raise();
  expect(await lettersOf(file)).toBe(0);
});

test('a message about many cases that is given up lies as one for each: to be told of, erased and sent again by itself', async () => {
  const [gone, one, two] = [await closed(await registered('60-plus')), await registered('60-plus'), await registered('60-plus')];
  await intake.countryRisk.say(renewalMessage([gone, one, two, { caseRef: randomUUID() }], intake.clock.now(), 1));
  expect(await intake.alert('AL-33', one)).toMatchObject({ audience: [{ role: 'operator' }, { organisation: 'authority-north' }] });
  await erased(gone);
  expect([await lettersOf(gone), await lettersOf(one)]).toEqual([0, 1]);
  const all = { type: 'risk-review.renewed', why: 'one of them is nobody’s, the others are sound' };
  expect((await intake.post('otto.operator', '/api/dead-letters/intake/replays', all)).body).toEqual({ replayed: 3 });
  await until(async () => (await intake.count('risk_review', one)) + (await intake.count('risk_review', two)) === 2);
  // Whose authority nobody knows is named to none: it would go up to the senior officers of all.
  const named = intake.notification.neighbour.events.filter(({ data }) => data['code'] === 'AL-33' && data['caseRef'] !== null);
  expect(named.filter(({ data }) => (data['audience'] as object[]).length === 1)).toEqual([]);
});

test('of a person whom few others are like only codes stay, and the other services are told by the same commit', async () => {
  const file = await closed(await registered('60-plus'));
  await erased(file);
  expect(await newest(file)).toMatchObject({
    facts: { returnBasis: 'assisted-voluntary' },
    destination_country: null,
    window_latest: null,
  });
  expect(JSON.stringify(await newest(file))).not.toMatch(/GE|threats|60-plus|feminine/);
  expect(await told(file)).toEqual(Array(3).fill(expect.objectContaining({ caseRef: file.caseRef, left: 'codes' })));
  expect(await entries(file, 'person.erase')).toContainEqual({ detail: expect.objectContaining({ part: 'file', left: 'codes' }) });
  expect(await findingsOn(file)).toEqual([]);
  const view = await intake.get('olga.officer', `/api/returns/${file.caseRef}`);
  expect([view.status, view.body.state]).toEqual([200, 'closed']);
  const { rows } = await intake.outside.query(`SELECT act_id FROM act WHERE return_id = $1 AND kind = 'close'`, [file.returnId]);
  const back = { actId: rows[0].act_id, reason: 'wrong-case', explanation: 'Another case was meant to be closed.' };
  const reopened = await intake.act('sara.senior', file, 'retraction', back);
  expect([reopened.status, reopened.body.type]).toEqual([409, '/problems/not-retractable']);
});

test('what partners say late does not bring back where an erased person was to go', async () => {
  const file = await closed(await registered('60-plus'));
  const support = intake.app.get(SupportService);
  await support.saidToBeOut(file.caseRef, [randomUUID()]);
  expect(await tablesNaming(file)).toContain('partner_heard_out');
  await erased(file);
  const confirmation = confirmationMessage(file.caseRef, [dayFromNow(20), dayFromNow(20)]);
  await support.requested([received(requestMessage(file.caseRef))]);
  await support.confirmed([received(confirmation)]);
  await support.ended([received(Object.assign(lapseMessage(confirmation), { partnerOut: true }))]);
  expect((await tablesNaming(file)).filter((name) => /^(support|partner)_/.test(name))).toEqual([]);
});

test('nor does it stay who looked after her, what they found, when she was to land and which profile judged her; that harm was reported does', async () => {
  const partnerId = randomUUID();
  const said = async ({ caseRef }: CaseFile, version: number): Promise<void> => {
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
    await said(file, 1);
    await intake.act('sara.senior', file, 'closing', { reason: 'death', explanation: 'The partner has told of her death.' });
    await erased(file);
    return file;
  };
  const before = await gone();
  const since = await gone();
  await said(since, 2);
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

test('nor which partner issued her papers: it names the place', async () => {
  const file = await registered('60-plus');
  const paper = { kind: 'EV-03', outcome: 'favourable', basis: 'shown', issuerRole: 'partner', validFrom: dayFromNow(0) };
  await intake.act('olga.officer', file, 'evidence', { ...paper, issuer: { partnerId: randomUUID() } });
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

test('where five went to one place in one month and look alike, their facts stay', async () => {
  const files = [];
  for (let count = 0; count < 5; count += 1) files.push(await registered('21-29'));
  const file = await closed(files[0]!);
  await erased(file);
  expect(await newest(file)).toMatchObject({ destination_country: 'GE', facts: expect.objectContaining({ threatsReceived: 'yes' }) });
  expect(await told(file)).toEqual(Array(3).fill(expect.objectContaining({ left: 'facts' })));
  expect(await findingsOn(file)).toEqual([]);
});

test('ten years after its closing the whole record goes by itself; what is open, or held, stays', async () => {
  const [file, held, open] = [
    await registered('30-59'),
    await registered('30-59', { remedyStatus: 'claim-pending' }),
    await registered('30-59'),
  ];
  await becomes(intake.acts, SARA);
  await act(intake.acts, file.returnId, 'add-evidence');
  await closed(file);
  await closed(held);
  await intake.clock.advance({ days: TEN_YEARS - 2 });
  await due();
  expect((await intake.outside.query('SELECT FROM delete_expired_cases($1, 10)', [intake.clock.now()])).rowCount).toBe(0);
  expect(await tablesNaming(file)).toEqual(expect.arrayContaining(['act', 'closing', 'planned_return', 'return_revision']));
  await intake.clock.advance({ days: 3 });
  await due();
  expect(await tablesNaming(file)).toEqual([]);
  expect(await entries(file, 'record.end')).toHaveLength(1);
  expect(await entries(file, 'person.erase')).toHaveLength(1);
  expect(await told(file)).toEqual(Array(3).fill(expect.objectContaining({ left: 'nothing' })));
  expect(await findingsOn(file)).toEqual([]);
  for (const kept of [held, open]) expect(await tablesNaming(kept)).toEqual(expect.arrayContaining(['person', 'return_revision']));
});
