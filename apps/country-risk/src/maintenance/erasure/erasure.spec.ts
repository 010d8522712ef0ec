import { randomUUID } from 'node:crypto';
import {
  ConcernRaised,
  FollowUpRecorded,
  messageOf,
  ReturnDeparted,
  ReturnErased,
  ReturnReopened,
  ReturnRevised,
} from '@safeguard/contracts';
import type { LeftOfCase } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { until } from '@safeguard/testing';
import { onRecord, RunningService, TODAY } from '../../../test/running-service.js';
import { ReplayService } from '../../review/replay.service.js';
import { FreshnessService } from '../../review/freshness.service.js';
import { StoredReviewService } from '../../review/stored-review.service.js';
import { ErasureWorker } from './erasure.worker.js';

let service: RunningService;
beforeAll(async () => {
  service = await RunningService.start();
});
afterAll(() => service.stop());

const at = `${TODAY}T09:00:00.000Z`;
const publish = (...messages: object[]) => service.app.get(Transactions).run(SYSTEM, (tx) => service.app.get(Outbox).add(tx, messages));
/** Publishes the messages and waits until each is recorded in the inbox. */
async function deliver(...messages: object[]): Promise<void> {
  const marks = async () => (await service.rows<{ n: number }>('SELECT count(*)::int AS n FROM inbox'))[0]!.n;
  const before = await marks();
  await publish(...messages);
  await until(async () => ((await marks()) >= before + messages.length ? true : undefined));
}
const deliverErasure = (caseRef: string, left: LeftOfCase, times = 1) =>
  deliver(...Array.from({ length: times }, () => messageOf(ReturnErased, { caseRef, left, at })));
async function runErasureLater(): Promise<void> {
  service.clock.set(new Date(service.clock.now().getTime() + 120_000));
  await service.app.get(ErasureWorker).runDue();
}
const rowsOf = async (caseRef: string) => {
  const rows = await Promise.all(
    ['review_input', 'risk_review', 'reviewed_return'].map((table) =>
      service.rows(`SELECT * FROM ${table} WHERE case_ref = $1`, [caseRef]),
    ),
  );
  return rows.flat();
};
const entries = (caseRef: string) => service.rows(`SELECT FROM audit_entry WHERE subject = $1 AND action = 'case.reduce'`, [caseRef]);

test('a generalised review is marked as such, keeps its outcome, and is not reported as a replay mismatch', async () => {
  const [message, other] = [onRecord({}, { threatsReceived: 'yes' }), onRecord()];
  const [review, kept] = await service.submit([message, other]);
  await deliverErasure(message.caseRef, 'codes', 2);
  await runErasureLater();
  await deliverErasure(message.caseRef, 'facts');
  await runErasureLater();
  expect(JSON.stringify(await rowsOf(message.caseRef))).not.toMatch(/"GE|21-29|feminine|threatsReceived|RF-02|personRef/);
  expect(await entries(message.caseRef)).toHaveLength(1);

  for (const [method, path] of [
    ['get', ''],
    ['post', '/replay'],
  ] as const) {
    const refused = await service.asMonitor(method, `/api/risk-reviews/${review!.reviewId}${path}`);
    expect([refused.status, refused.body]).toEqual([
      410,
      expect.objectContaining({ type: '/problems/review-generalised', outcomeDigest: review!.outcomeDigest }),
    ]);
    expect((await service.asMonitor(method, `/api/risk-reviews/${kept!.reviewId}${path}`)).body.identical).toBe(true);
  }
  const listed = await service.asMonitor('get', `/api/risk-reviews?caseRef=${message.caseRef}`);
  expect(listed.body.items).toEqual([
    expect.objectContaining({ outcomeDigest: review!.outcomeDigest, overallLevel: review!.overallLevel }),
  ]);
  expect(await service.app.get(StoredReviewService).onRecord(message.caseRef, 0)).toEqual({ reviews: [expect.anything()] });
  expect(await service.app.get(ReplayService).replayAll(() => undefined)).toMatchObject({ different: 0, generalised: 1 });
});

test('a late freshness check does not reopen an erased case', async () => {
  const message = onRecord();
  const [review] = await service.submit([message]);
  await deliverErasure(message.caseRef, 'codes');
  await runErasureLater();
  await service.rows(`UPDATE reviewed_return SET rulebook_digest = 'older' WHERE case_ref = $1`, [message.caseRef]);
  expect((await service.app.get(FreshnessService).answer(review!)).stands).toBe(false);
  expect(await service.rows('SELECT is_open FROM reviewed_return WHERE case_ref = $1', [message.caseRef])).toEqual([{ is_open: false }]);
});

test('marking a review as generalised does not hide tampering with its input', async () => {
  const message = onRecord();
  const [review] = await service.submit([message]);
  await service.rows(`UPDATE review_input SET generalised_at = now(), input = '{}' WHERE case_ref = $1`, [message.caseRef]);
  const different: string[] = [];
  await service.app.get(ReplayService).replayAll((reviewId) => different.push(reviewId));
  expect(different).toEqual([review!.reviewId]);
  await service.rows('DELETE FROM risk_review WHERE case_ref = $1', [message.caseRef]);
});

test("a changed review raises AL-23, whether it is read on the case or for the person's own data request", async () => {
  const [alerts, stored] = [await service.alerts(), service.app.get(StoredReviewService)];
  const [read, copied] = await service.submit([onRecord(), onRecord()]);
  const caseRefs = [copied!.caseRef, read!.caseRef];
  await service.rows(`UPDATE review_input SET input = replace(input, '"detained":"no"', '"detained":"yes"') WHERE case_ref = ANY ($1)`, [
    caseRefs,
  ]);
  expect((await stored.onRecord(copied!.caseRef, 0)).newest?.isIdentical).toBe(false);
  expect((await stored.readForCase(read!.caseRef, read!.reviewId))?.isIdentical).toBe(false);
  await until(() => caseRefs.every((ref) => alerts.some(({ code, caseRef }) => code === 'AL-23' && caseRef === ref)));
});

test('only the service itself may reduce reviews in the database', async () => {
  const reducing = service.app
    .get(Transactions)
    .run({ ...SYSTEM, roles: ['operator'] }, (tx) => tx.query(`SELECT reduce_reviews('{}', 'nothing', '{}', now())`));
  await expect(reducing).rejects.toThrow('only the service itself');
});

test("first or revised facts that arrive after the person's erasure are not stored", async () => {
  const [message, late, other] = [onRecord(), onRecord({ caseRef: randomUUID() }), onRecord()];
  await service.submit([message]);
  await deliverErasure(message.caseRef, 'nothing');
  await deliverErasure(late.caseRef, 'codes');
  await publish(messageOf(ReturnRevised, { ...message, revision: 2 }));
  await service.submit([other]);
  await publish(messageOf(ReturnRevised, late));
  await runErasureLater();
  await service.submit([onRecord()]); // This follows them in the queue.
  expect([await rowsOf(message.caseRef), await rowsOf(late.caseRef)]).toEqual([[], []]);
  expect(await rowsOf(other.caseRef)).toHaveLength(3);
});

test('a service that stopped after receiving an erasure request reduces the case’s data when it restarts', async () => {
  const message = onRecord();
  await service.submit([message]);
  await deliverErasure(message.caseRef, 'nothing');
  await service.app.close();
  await service.run();
  expect(await rowsOf(message.caseRef)).not.toEqual([]);
  await runErasureLater();
  expect(await rowsOf(message.caseRef)).toEqual([]);
});

describe("a destination's count of harm after returns", () => {
  const on = (day: string) => `2026-${day}T08:00:00.000Z`;
  const left = (caseRef: string, destinationCountry: string | null, day = '05-01', version = 2, outside = false) =>
    messageOf(ReturnDeparted, {
      ...{ caseRef, version, revision: 1, authority: 'authority-north', destinationCountry, at },
      ...{ departedAt: on(day), scheduledArrivalAt: null, outside, child: false, level: null },
    });
  const about = (caseRef: string, day: string) => ({ caseRef, version: 2, partnerId: randomUUID(), at: on(day) });
  const concern = (caseRef: string, day = '08-10', found: Pick<ConcernRaised, 'safety' | 'harm'> = { safety: 'harmed' }) =>
    messageOf(ConcernRaised, { ...about(caseRef, day), organisation: 'ngo-harbour', ...found });
  const visit = (caseRef: string, harm: boolean) =>
    messageOf(FollowUpRecorded, {
      ...about(caseRef, '08-10'),
      followUpId: randomUUID(),
      month: 3,
      adverse: true,
      harm,
      last: false,
      stopped: false,
    });
  const marks = async (country: string): Promise<unknown> =>
    (await service.read('ana.analyst', `/api/countries/${country}`)).body.incidents;
  const NONE = { casesUpTo: 0, latestQuarter: null };
  const FEW = { casesUpTo: 5, latestQuarter: '2026-Q3' };

  test('is shown to analysts and monitors, rounded up to fives, counts each case once, and changes nothing else', async () => {
    const [caseRef, alerts] = [randomUUID(), await service.alerts()];
    const others = () =>
      Promise.all(
        (['sara.senior', 'carla.coordinator'] as const).map(async (user) => (await service.read(user, '/api/countries/GE')).body as object),
      );
    const before = await others();
    await deliver(left(caseRef, 'GE'), visit(caseRef, false), concern(caseRef, '08-10', { safety: 'unknown' }));
    expect(await marks('GE')).toEqual(NONE);
    await deliver(visit(caseRef, true));
    await deliver(...['10-01', '10-01', '10-02', '10-03', '10-04', '10-05'].map((day) => concern(caseRef, day)));
    expect((await service.asMonitor('get', '/api/countries/GE')).body).toEqual({ ...before[0], incidents: FEW });
    expect(await others()).toEqual(before);
    // Daily queries do not reveal the day of the report.
    expect([await marks('GE?asOf=2026-06-30'), await marks('GE?asOf=2026-07-01')]).toEqual([NONE, FEW]);

    for (const ref of Array.from({ length: 5 }, () => randomUUID())) await deliver(left(ref, 'GE'), concern(ref));
    const raised = () => alerts.filter(({ dedupeKey }) => dedupeKey.startsWith('AL-42'));
    await until(() => raised().some(({ dedupeKey }) => dedupeKey.endsWith(':10')));
    const alert = { caseRef: null, country: 'GE', audience: [{ role: 'analyst' }] };
    expect(raised()).toMatchObject([5, 10].map((cases) => ({ ...alert, dedupeKey: `AL-42:GE:2026-Q3:${String(cases)}` })));
  });

  test.each([
    ['in order', 'MD', false],
    ['backwards', 'RO', true],
  ])('goes to the country that the person had been taken to by then, with messages %s', async (_, country, isBackwards) => {
    const [caseRef, alerts] = [randomUUID(), await service.alerts()];
    const messages = [
      concern(caseRef, '03-01'),
      left(caseRef, 'AL', '04-01'),
      left(caseRef, country, '05-01', 4),
      messageOf(ReturnRevised, onRecord({ caseRef, revision: 2, destinationCountry: 'AL', destinationRegion: null })),
      concern(caseRef, '08-10', { safety: 'unknown', harm: true }),
      left(caseRef, 'AL', '09-01', 7),
    ];
    for (const message of isBackwards ? messages.toReversed() : messages) await deliver(message);
    expect([await marks(country), await marks('AL')]).toEqual([FEW, NONE]);
    await until(() => alerts.some(({ dedupeKey }) => dedupeKey === `AL-42:${country}:2026-Q3:5`));
  });

  test('includes a removal dated when it became known, and still counts the case after a later removal', async () => {
    const caseRef = randomUUID();
    await deliver(concern(caseRef), left(caseRef, 'GH', '08-11', 2, true), left(caseRef, 'TG', '10-01', 5, true));
    expect([await marks('GH'), await marks('TG')]).toEqual([FEW, NONE]);
  });

  const named = (caseRef: string, destinationCountry: string, revision: number) =>
    messageOf(ReturnRevised, onRecord({ caseRef, revision, destinationCountry, destinationRegion: null }));

  test.each([
    ['in order', 'SN', false],
    ['backwards', 'BJ', true],
  ])("goes to a removal's country that is named later, with messages %s", async (_, country, isBackwards) => {
    const [caseRef, alerts] = [randomUUID(), await service.alerts()];
    const messages = [left(caseRef, null, '05-01', 2, true), concern(caseRef), named(caseRef, country, 2)];
    for (const message of isBackwards ? messages.toReversed() : messages) await deliver(message);
    expect(await marks(country)).toEqual(FEW);
    await until(() => alerts.some(({ dedupeKey }) => dedupeKey === `AL-42:${country}:2026-Q3:5`));
  });

  test('ignores the country of a plan made before the removal or after the person is back', async () => {
    const caseRef = randomUUID();
    const removal = messageOf(ReturnDeparted, { ...left(caseRef, null, '05-01', 2, true), revision: 3 });
    const back = messageOf(ReturnReopened, {
      caseRef,
      version: 3,
      revision: 3,
      authority: 'authority-north',
      destinationCountry: null,
      at,
    });
    for (const message of [named(caseRef, 'KE', 2), removal, concern(caseRef), back, named(caseRef, 'KE', 4)]) await deliver(message);
    expect(await marks('KE')).toEqual(NONE);
  });

  test.each([
    ['leaves a plan that overtook it', 'UG', { version: 4, revision: 1 }, NONE],
    ['stays on a country named before it', 'TZ', { version: 4, revision: 2 }, FEW],
    ['stays where it is older than the removal', 'RW', { version: 2, revision: 1 }, FEW],
  ])('when the case is reopened, %s', async (_, country, when, expected) => {
    const caseRef = randomUUID();
    const back = messageOf(ReturnReopened, { caseRef, ...when, authority: 'authority-north', destinationCountry: null, at });
    for (const message of [left(caseRef, null, '05-01', 3, true), concern(caseRef), named(caseRef, country, 2), back])
      await deliver(message);
    expect(await marks(country)).toEqual(expected);
  });

  test("is deleted with the case's erasure, and late messages do not restore it", async () => {
    const caseRef = randomUUID();
    await deliver(left(caseRef, 'NG'), concern(caseRef));
    expect(await marks('NG')).toEqual(FEW);
    await deliverErasure(caseRef, 'facts');
    await runErasureLater();
    await deliver(left(caseRef, 'NG'), concern(caseRef));
    for (const table of ['taken_to', 'harm_report'])
      expect(await service.rows(`SELECT FROM ${table} WHERE case_ref = $1`, [caseRef])).toEqual([]);
  });
});

test('a connection without an access context cannot erase anything', async () => {
  await expect(service.rows(`SELECT reduce_reviews('{}', 'nothing', '{}', now())`)).rejects.toThrow('only the service itself');
});
