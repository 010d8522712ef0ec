import { randomUUID } from 'node:crypto';
import { ArrivalConfirmed, FollowUpRecorded, messageOf, RiskReviewsRenewed, SupportDeclined } from '@safeguard/contracts';
import { Reject } from '@safeguard/messaging';
import type { Received } from '@safeguard/messaging';
import type pg from 'pg';
import { testNow } from '@safeguard/testing';
import { approve, dayFromNow, givenCase } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import {
  confirmationMessage,
  lapseMessage,
  received,
  renewalMessage,
  requestMessage,
  reviewMessage,
  RunningIntake,
  withdrawalMessage,
} from '../../../test/running-intake.js';
import { safeguards } from '../../../test/snapshots.js';
import { ArrivalService } from './arrival/arrival.service.js';
import { RiskReviewService } from './risk-review/risk-review.service.js';
import { SupportService } from './support/support.service.js';

let intake: RunningIntake;
let acts: pg.Client;
let projections: pg.Client;
let reviews: RiskReviewService;
let support: SupportService;
let arrivals: ArrivalService;

beforeAll(async () => {
  intake = await RunningIntake.start();
  await intake.recordMessages();
  [acts, projections] = await Promise.all([intake.connections.open('intake_acts'), intake.connections.open('intake_projections')]);
  reviews = intake.app.get(RiskReviewService);
  support = intake.app.get(SupportService);
  arrivals = intake.app.get(ArrivalService);
});
afterAll(() => intake.stop());
beforeEach(() => intake.clearMessages());

const window = [dayFromNow(21), dayFromNow(23)] as const;
/** Creates a registered case with no review or support yet. */
const registered = (): Promise<CaseFile> => givenCase(acts, projections, { review: false, required: null, confirmed: null });

interface Row {
  state: string;
  state_reasons: string[];
  next_change_at: Date | null;
  announced_state: string | null;
  attention: string[];
  event_version: number;
}
const rowOf = async ({ returnId }: CaseFile): Promise<Row> =>
  (
    await intake.outside.query<Row>(
      'SELECT state, state_reasons, next_change_at, announced_state, attention, event_version FROM planned_return WHERE return_id = $1',
      [returnId],
    )
  ).rows[0]!;
const countOf = async (table: string, { returnId }: CaseFile): Promise<number> =>
  (await intake.outside.query<{ n: number }>(`SELECT count(*)::int AS n FROM ${table} WHERE return_id = $1`, [returnId])).rows[0]!.n;

test('each reply from another service re-derives the state and announces the change once', async () => {
  const file = await registered();
  await reviews.record([received(reviewMessage(file.caseRef, intake.clock.now()))]);
  expect(await rowOf(file)).toMatchObject({ state: 'awaiting-support', announced_state: 'awaiting-support' });
  await support.requested([received(requestMessage(file.caseRef))]);
  await support.confirmed([received(confirmationMessage(file.caseRef, window))]);
  const row = await rowOf(file);
  expect(row).toMatchObject({ state: 'ready-for-decision', state_reasons: [] });
  expect(row.next_change_at).not.toBeNull();
  const changes = await intake.sentMessages('return.status-changed');
  expect(changes.map(({ body }) => [body['from'], body['to'], body['version']])).toEqual([
    [null, 'awaiting-support', 1],
    ['awaiting-support', 'ready-for-decision', 2],
  ]);
});

test('the state is the same in whatever order the services’ replies arrive', async () => {
  const answers = [
    (file: CaseFile) => reviews.record([received(reviewMessage(file.caseRef, intake.clock.now()))]),
    (file: CaseFile) => support.requested([received(requestMessage(file.caseRef))]),
    (file: CaseFile) => support.confirmed([received(confirmationMessage(file.caseRef, window))]),
  ];
  for (const order of [
    [0, 1, 2],
    [2, 1, 0],
    [1, 2, 0],
    [2, 0, 1],
  ]) {
    const file = await registered();
    for (const index of order) await answers[index]!(file);
    expect(await rowOf(file)).toMatchObject({ state: 'ready-for-decision' });
  }
});

test('a review and a support confirmation that arrive concurrently are both reflected in the case’s state', async () => {
  const files: CaseFile[] = [];
  for (let index = 0; index < 8; index += 1) files.push(await registered());
  await support.requested(files.map((file) => received(requestMessage(file.caseRef))));
  await Promise.all([
    reviews.record(files.map((file) => received(reviewMessage(file.caseRef, intake.clock.now())))),
    support.confirmed(files.toReversed().map((file) => received(confirmationMessage(file.caseRef, window)))),
  ]);
  for (const file of files) expect(await rowOf(file)).toMatchObject({ state: 'ready-for-decision' });
});

test('a duplicate message counts once, even within one batch', async () => {
  const file = await registered();
  const message = received(reviewMessage(file.caseRef, intake.clock.now()));
  await reviews.record([message, message]);
  await reviews.record([message]);
  expect(await countOf('risk_review', file)).toBe(1);
  expect(await intake.sentMessages('return.status-changed')).toHaveLength(1);
});

test('a stale review is recorded and ignored; the highest version of the current revision counts', async () => {
  const file = await registered();
  const bar = safeguards({ open: [{ code: 'SG-01', effect: 'absolute-bar' }] });
  await reviews.record([
    received(reviewMessage(file.caseRef, intake.clock.now(), { version: 3, compact: bar })),
    received(reviewMessage(file.caseRef, intake.clock.now(), { version: 2 })),
    received(reviewMessage(file.caseRef, intake.clock.now(), { version: 9, revision: 7 })),
  ]);
  expect(await countOf('risk_review', file)).toBe(3);
  expect(await rowOf(file)).toMatchObject({ state: 'blocked', state_reasons: expect.arrayContaining(['SG-01']) });
});

test('the highest version of an aggregate in a batch wins', async () => {
  const file = await registered();
  const first = requestMessage(file.caseRef, { services: [{ code: 'SV-03', reasons: ['x'] }] });
  await support.requested([
    received({ ...first, version: 2 } as never),
    received(requestMessage(file.caseRef, { version: 4, services: [] })),
    received(first),
  ]);
  const { rows } = await intake.outside.query('SELECT version, services FROM support_request WHERE return_id = $1', [file.returnId]);
  expect(rows).toEqual([{ version: 4, services: [] }]);
});

test('a withdrawal that arrives before its confirmation leaves a tombstone, which the late confirmation does not override', async () => {
  const file = await registered();
  await reviews.record([received(reviewMessage(file.caseRef, intake.clock.now()))]);
  await support.requested([received(requestMessage(file.caseRef))]);
  const confirmation = confirmationMessage(file.caseRef, window);
  await support.ended([received(withdrawalMessage(confirmation))]);
  await support.confirmed([received(confirmation)]);
  expect(await rowOf(file)).toMatchObject({ state: 'awaiting-support' });
  await support.confirmed([received({ ...confirmation, version: 3 } as never)]);
  expect(await rowOf(file)).toMatchObject({ state: 'ready-for-decision' });
});

test('a declined service changes the safeguard status but not the case state', async () => {
  const file = await registered();
  await reviews.record([received(reviewMessage(file.caseRef, intake.clock.now()))]);
  await support.requested([received(requestMessage(file.caseRef))]);
  const decline = messageOf(SupportDeclined, {
    supportRequestId: randomUUID(),
    version: 1,
    caseRef: file.caseRef,
    revision: 1,
    partnerId: randomUUID(),
    services: ['SV-05'],
    reason: 'capacity',
  });
  await support.declined([received(decline)]);
  expect(await rowOf(file)).toMatchObject({ state: 'awaiting-support' });
  expect(await countOf('support_decline', file)).toBe(1);
});

test('a reply about an unknown case is rejected without affecting other messages', async () => {
  const file = await registered();
  const batch = [received(reviewMessage(file.caseRef, intake.clock.now())), received(reviewMessage(randomUUID(), intake.clock.now()))];
  await expect(reviews.record(batch)).rejects.toThrow(Reject);
  expect(await countOf('risk_review', file)).toBe(0);
  await reviews.record([batch[0]!]);
  expect(await countOf('risk_review', file)).toBe(1);
});

test.each([
  ['withdrawn', withdrawalMessage],
  ['lapsed', lapseMessage],
])(
  'support that is %s suspends an approval at once and raises alerts; only a user can restore the approval (AL-07, AL-10)',
  async (_, ending) => {
    const file = await registered();
    await reviews.record([received(reviewMessage(file.caseRef, intake.clock.now(), { reviewId: file.reviewId }))]);
    await support.requested([received(requestMessage(file.caseRef))]);
    const confirmation = confirmationMessage(file.caseRef, window);
    await support.confirmed([received(confirmation)]);
    await approve(acts, file);
    await intake.clearMessages();
    // Advances the test clock, because the database timestamped the approval with its own running clock.
    intake.clock.set(testNow(1).toISOString());
    await support.ended([received(ending(confirmation))]);
    expect(await rowOf(file)).toMatchObject({ state: 'suspended', announced_state: 'suspended', attention: ['AL-07', 'AL-10'] });
    expect((await intake.sentMessages()).map(({ type }) => type)).toEqual([
      'return.status-changed',
      'return.suspended',
      'attention.raised',
      'attention.raised',
    ]);
    const raised = await intake.sentMessages('attention.raised');
    expect(raised.map(({ body }) => [body['code'], body['dedupeKey']])).toEqual([
      ['AL-07', `AL-07:${file.caseRef}`],
      ['AL-10', `AL-10:${file.caseRef}`],
    ]);
    expect(raised[0]!.body['reasons']).toEqual(expect.arrayContaining(['cause-support-ended', `by-${confirmation.organisation}`]));
    // The reintegration-partner service notifies the former partner once. This alert omits the partner, because the alert repeats 72 hours
    // before travel.
    expect(raised[1]!.body['audience']).toEqual([{ role: 'officer', organisation: 'authority-north' }]);
    await support.confirmed([received(confirmationMessage(file.caseRef, window))]);
    expect(await rowOf(file)).toMatchObject({ state: 'suspended', attention: ['AL-07'] });
    expect((await intake.sentMessages('attention.cleared')).map(({ body }) => body['dedupeKey'])).toEqual([`AL-10:${file.caseRef}`]);
  },
);

test('a change of partner suspends the approval in any message order, and the former partner gets no more alerts', async () => {
  const file = await registered();
  await reviews.record([received(reviewMessage(file.caseRef, intake.clock.now(), { reviewId: file.reviewId }))]);
  await support.requested([received(requestMessage(file.caseRef))]);
  const first = confirmationMessage(file.caseRef, window);
  await support.confirmed([received(first)]);
  await approve(acts, file);
  await support.confirmed([received(Object.assign(confirmationMessage(file.caseRef, window), { organisation: 'ngo-lighthouse' }))]);
  await intake.clearMessages();
  await support.ended([received(withdrawalMessage(first))]);
  expect(await rowOf(file)).toMatchObject({ state: 'suspended', attention: ['AL-07'] });
  const audiences = JSON.stringify((await intake.sentMessages('attention.raised')).map(({ body }) => body['audience']));
  expect([audiences.includes('ngo-lighthouse'), audiences.includes('ngo-harbour')]).toEqual([true, false]);
});

test('a newer review with the same outcome carries the approval forward without any message', async () => {
  const file = await registered();
  await reviews.record([received(reviewMessage(file.caseRef, intake.clock.now(), { reviewId: file.reviewId }))]);
  await support.requested([received(requestMessage(file.caseRef))]);
  await support.confirmed([received(confirmationMessage(file.caseRef, window))]);
  await approve(acts, file);
  await intake.clearMessages();
  await reviews.record([received(reviewMessage(file.caseRef, intake.clock.now(), { version: 2 }))]);
  expect(await rowOf(file)).toMatchObject({ state: 'approved' });
  expect(await intake.sentMessages()).toEqual([]);
  expect(await countOf('approval', file)).toBe(2);
});

describe('a renewal that changes the review outcome of several returns', () => {
  const renewed = (files: readonly CaseFile[], version: number): Received<RiskReviewsRenewed> => {
    const data = renewalMessage(files, intake.clock.now(), version);
    return { id: randomUUID(), type: RiskReviewsRenewed.type, subject: data.outcomeDigest, time: '2026-01-01T00:00:00Z', attempt: 1, data };
  };
  const approved = async (): Promise<CaseFile> => {
    const file = await registered();
    await reviews.record([received(reviewMessage(file.caseRef, intake.clock.now(), { reviewId: file.reviewId }))]);
    await support.requested([received(requestMessage(file.caseRef))]);
    await support.confirmed([received(confirmationMessage(file.caseRef, window))]);
    await approve(acts, file);
    return file;
  };

  test('suspends each approved return, and is recorded only once', async () => {
    const files = [await approved(), await approved(), await registered()];
    await intake.clearMessages();
    const message = renewed(files, 2);
    await reviews.recordRenewed([message, message]);
    await reviews.recordRenewed([message]);
    expect(await Promise.all(files.map(async (file) => (await rowOf(file)).state))).toEqual(['suspended', 'suspended', 'blocked']);
    expect((await intake.sentMessages('return.suspended')).map(({ body }) => body['caseRef']).sort()).toEqual(
      [files[0]!.caseRef, files[1]!.caseRef].sort(),
    );
    expect(await countOf('risk_review', files[2]!)).toBe(1);
  });

  test('is superseded by a newer review that arrived first', async () => {
    const file = await registered();
    await reviews.record([received(reviewMessage(file.caseRef, intake.clock.now(), { version: 3 }))]);
    await reviews.recordRenewed([renewed([file], 2)]);
    expect((await rowOf(file)).state).toBe('awaiting-support');
  });

  test('is rejected as a whole if one case is unknown, without affecting other messages', async () => {
    const [one, two] = [await registered(), await registered()];
    const stray = renewed([one, { ...one, caseRef: randomUUID() }], 1);
    await expect(reviews.recordRenewed([stray])).rejects.toThrow(Reject);
    await reviews.recordRenewed([renewed([two], 1)]);
    expect([await countOf('risk_review', one), await countOf('risk_review', two)]).toEqual([0, 1]);
  });
});

test('reviews raise AL-02 and AL-03 once per cause, and again for a new or recurring cause', async () => {
  const file = await registered();
  let version = 0;
  const review = async (bars: string[], statedDangers: string[]) => {
    const compact = safeguards({ open: bars, effect: 'absolute-bar' });
    const message = reviewMessage(file.caseRef, intake.clock.now(), { compact, version: (version += 1), overallLevel: 'high' });
    await reviews.record([received(Object.assign(message, { statedDangers }))]);
  };
  const raised = async () =>
    (await intake.sentMessages('attention.raised')).map(({ body }) => [body['code'], ...(body['reasons'] as string[])]);
  await review(['SG-16', 'SG-20'], ['RF-02']);
  await review(['SG-16', 'SG-20'], ['RF-02']);
  await review(['SG-16'], ['RF-02']);
  expect(await raised()).toEqual([
    ['AL-02', 'SG-16', 'SG-20'],
    ['AL-03', 'RF-02'],
  ]);
  expect(await intake.sentMessages('attention.cleared')).toEqual([]);
  await review(['SG-16', 'SG-20'], ['RF-02']);
  expect((await raised()).slice(2)).toEqual([['AL-02', 'SG-16', 'SG-20']]);
  await review([], []);
  expect((await rowOf(file)).attention).toEqual([]);
  expect(await intake.sentMessages('attention.cleared')).toHaveLength(3);
});

test('an arrival without a recorded departure holds the case and raises an alert instead of marking it arrived (AL-16)', async () => {
  const file = await registered();
  const arrival = messageOf(ArrivalConfirmed, {
    caseRef: file.caseRef,
    version: 1,
    partnerId: randomUUID(),
    at: intake.clock.now().toISOString(),
    condition: 'safe',
    handoverAccepted: true,
  });
  await arrivals.confirmed([received(arrival)]);
  expect(await rowOf(file)).toMatchObject({ state: 'under-review' });
  expect((await intake.sentMessages('attention.raised')).map(({ body }) => body['code'])).toEqual(['AL-41', 'AL-16']);
});

test('arrival and follow-up are still recorded after a departure without clearance', async () => {
  const file = await registered();
  const actId = randomUUID();
  await acts.query(
    `INSERT INTO act (act_id, return_id, kind, whose, recorded_by, organisation, channel, happened_at, recorded_at) VALUES ($1, $2, 'depart-outside', 'officer', 'olga.officer', 'authority-north', 'account', guard_now(), guard_now())`,
    [actId, file.returnId],
  );
  await acts.query(
    `INSERT INTO departure (departure_id, return_id, outside, revision, departed_at, recorded_at, act_id) VALUES (gen_random_uuid(), $1, true, 1, guard_now() - interval '1 hour', guard_now(), $2)`,
    [file.returnId, actId],
  );
  const about = { caseRef: file.caseRef, partnerId: randomUUID(), at: intake.clock.now().toISOString() };
  await arrivals.confirmed([received(messageOf(ArrivalConfirmed, { ...about, version: 1, condition: 'safe', handoverAccepted: true }))]);
  expect(await rowOf(file)).toMatchObject({ state: 'arrived', state_reasons: ['departed-outside'] });
  await arrivals.other('follow-up', [
    received(
      messageOf(FollowUpRecorded, {
        ...about,
        version: 2,
        followUpId: randomUUID(),
        month: 0,
        adverse: false,
        last: false,
        stopped: false,
      }),
    ),
  ]);
  expect(await rowOf(file)).toMatchObject({ state: 'in-follow-up' });
});

test('a batch of 128 cases commits in one transaction', async () => {
  const files: CaseFile[] = [];
  for (let index = 0; index < 128; index += 1) files.push(await registered());
  await intake.clearMessages();
  await reviews.record(files.map((file) => received(reviewMessage(file.caseRef, intake.clock.now()))));
  const { rows } = await intake.outside.query('SELECT DISTINCT state, xmin FROM planned_return WHERE return_id = ANY ($1)', [
    files.map(({ returnId }) => returnId),
  ]);
  expect(rows).toEqual([expect.objectContaining({ state: 'awaiting-support' })]);
  expect(await intake.sentMessages('return.status-changed')).toHaveLength(128);
});
