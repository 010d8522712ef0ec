import {
  AttentionCleared,
  AttentionRaised,
  ConcernRaised,
  FollowUpOverdue,
  FollowUpRecorded,
  messageOf,
  ReturnClosed,
  ReturnReopened,
  ReturnRevised,
} from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { COORDINATOR, facts, OTHER } from '../../../test/harness.js';
import type { PartnerView } from '../support-request/offer-view.js';
import {
  about,
  alarm,
  arrive,
  arrived,
  CASEWORKER,
  departed,
  followUps,
  isCleared,
  LANDS,
  lastDanger,
  onTheWay,
  report,
  returnEvent,
  service,
  states,
  useArrivalFixture,
} from '../../../test/arrival-fixture.js';

useArrivalFixture();

test('rejects a safe report before the follow-up is due', async () => {
  const [first] = await followUps(await arrived());
  const { reportableFrom } = (await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items[0];
  expect(reportableFrom).toMatch(/^2027-04-13/);
  service.clock.set('2027-03-28T09:00:00.000Z');
  expect((await report(first?.id ?? '')).body).toMatchObject({ type: '/problems/not-yet-due', reportableFrom });
  service.clock.set(reportableFrom);
  expect((await report(first?.id ?? '')).status).toBe(201);
});

test('lists follow-ups only to the assigned partner and records them in order', async () => {
  const caseRef = await arrived();
  expect((await service.call(CASEWORKER, 'get', '/api/follow-ups?limit=3')).body.items).toMatchObject([
    { caseRef, month: 1, services: expect.arrayContaining(['SV-01', 'SV-23']) as unknown },
    { month: 3 },
    { month: 6 },
  ]);
  expect((await service.call(OTHER, 'get', '/api/follow-ups')).body.items).toEqual([]);
  const plan = await followUps(caseRef);
  expect((await report(plan[0]?.id ?? '', {}, OTHER)).status).toBe(404);
  const full = { housing: 'stable', services: [{ service: 'SV-05', delivered: 'yes' }], rating: 4, wish: 'go-on', action: 'none' };
  expect((await report(plan[3]?.id ?? '', full)).body.type).toBe('/problems/not-yet-due');
  expect((await report(plan[3]?.id ?? '', { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' })).body.type).toBe(
    '/problems/not-yet-due',
  );
  for (const [index, each] of plan.entries()) {
    service.clock.advance({ days: [0, 70, 90, 180][index] ?? 0 });
    expect((await report(each.id, full)).body).toMatchObject({ adverse: false, last: index === 3, stopped: false });
  }
  expect((await report(plan[0]?.id ?? '')).body.type).toBe('/problems/already-reported');
  await until(() => service.published(FollowUpRecorded, about(caseRef)).length === 4);
  expect(
    service
      .published<FollowUpRecorded>(FollowUpRecorded, about(caseRef))
      .map(({ month, version }) => [month, version])
      .sort(),
  ).toEqual([
    [1, 2],
    [12, 5],
    [3, 3],
    [6, 4],
  ]);
});

test.each([
  ['threatened', { safety: 'threatened' }],
  ['of unknown safety', { safety: 'unknown' }],
  ['with signs of re-trafficking', { retrafficking: 'suspected' }],
  ['of whom nobody could say whether they are exploited again', { retrafficking: 'unknown' }],
])('raises AL-19 at once for a person %s', async (_, body) => {
  const caseRef = await arrived();
  const [first] = await followUps(caseRef);
  expect((await report(first?.id ?? '', body)).body.adverse).toBe(true);
  expect(await alarm(caseRef, 'AL-19')).toMatchObject({
    severity: 'critical',
    audience: [
      { role: 'partner-coordinator', organisation: 'ngo-harbour' },
      { role: 'monitor' },
      { role: 'identifier' },
      { role: 'officer' },
      { role: 'senior-officer' },
    ],
  });
  expect(await service.expectPublished(FollowUpRecorded, about(caseRef))).toMatchObject({
    adverse: true,
    harm: !Object.values(body).includes('unknown'),
    ...body,
  });
});

test.each([
  [{ action: 'case-conference' }, ['AL-45']],
  [{ action: 'more-support', safety: 'threatened' }, ['AL-19', 'AL-45']],
  [{ action: 'none' }, []],
])('a partner’s request reaches the officer: %j raises %j', async (body, codes) => {
  const caseRef = await arrived();
  expect((await report((await followUps(caseRef))[0]?.id ?? '', body)).status).toBe(201);
  await service.settled();
  const raised = service.published<AttentionRaised>(AttentionRaised, about(caseRef));
  expect(raised.map(({ code }) => code).sort()).toEqual(codes);
  const audience = [{ role: 'officer', organisation: 'authority-north' }];
  for (const each of raised.filter(({ code }) => code === 'AL-45'))
    expect(each).toMatchObject({ severity: 'warning', reasons: [body.action], audience });
});

test('a protection transfer counts as danger; a case conference is only recorded', async () => {
  const [moved, discussed] = [await arrived(), await arrived()];
  await report((await followUps(discussed))[0]?.id ?? '', { action: 'case-conference' });
  expect(await service.expectPublished(FollowUpRecorded, about(discussed))).toMatchObject({ adverse: false, action: 'case-conference' });
  const [id, action] = [(await followUps(moved))[0]?.id ?? '', 'protection-transfer'];
  await report(id, { action, wish: 'stop' });
  expect(await service.expectPublished(FollowUpRecorded, about(moved))).toMatchObject({ adverse: true, harm: false, action });
  await alarm(moved, 'AL-19');
  await report(id, { action });
  expect(await service.expectPublished(ConcernRaised, about(moved))).toMatchObject({ retrafficking: 'none', action });
});

test('accepts suspected re-trafficking on any visit, even without contact', async () => {
  const caseRef = await arrived();
  const taken = { contact: 'not-reached', safety: 'unknown', retrafficking: 'suspected' };
  expect((await report((await followUps(caseRef))[3]?.id ?? '', taken)).body.adverse).toBe(true);
  await alarm(caseRef, 'AL-19');
  expect(await service.expectPublished(FollowUpRecorded, about(caseRef))).toMatchObject({
    notReached: true,
    signsOfDanger: true,
    harm: true,
  });
});

test('an early danger report does not use up a visit', async () => {
  const caseRef = await arrived();
  const plan = await followUps(caseRef);
  service.clock.set('2027-03-25T09:00:00.000Z');
  for (const safety of ['threatened', 'harmed'])
    expect((await report(plan[0]?.id ?? '', { safety })).body).toMatchObject({ adverse: true, last: false });
  expect((await followUps(caseRef)).filter(({ state }) => state === 'planned')).toEqual(plan);
  service.clock.set('2027-05-03T14:00:00.000Z');
  await service.due();
  await alarm(caseRef, 'AL-18');
  const alarms = service.published<AttentionRaised>(AttentionRaised, (each) => each.caseRef === caseRef && each.code === 'AL-19');
  expect(new Set(alarms.map(({ dedupeKey }) => dedupeKey)).size).toBe(2);
  expect(await lastDanger(caseRef)).toBe(3);
});

const twoMissed = async (caseRef: string) => {
  await service.settled();
  return service.published<AttentionRaised>(AttentionRaised, (each) => each.caseRef === caseRef && each.reasons.includes('two-missed'));
};

test('an extra visit without contact counts towards two missed in a row', async () => {
  const [seen, unseen] = [await arrived(), await arrived()];
  await report((await followUps(seen))[0]?.id ?? '');
  service.clock.set('2027-05-04T09:00:00.000Z');
  await service.due();
  const taken = { contact: 'not-reached', safety: 'unknown', retrafficking: 'suspected' };
  for (const caseRef of [seen, unseen]) await report((await followUps(caseRef))[1]?.id ?? '', taken);
  expect([(await twoMissed(seen)).length, (await twoMissed(unseen)).length]).toEqual([0, 1]);
  expect([seen, unseen].map((each) => service.published<FollowUpRecorded>(FollowUpRecorded, about(each)).at(-1)?.secondInARow)).toEqual([
    false,
    true,
  ]);
  service.clock.set('2027-07-04T14:00:00.000Z');
  await service.due();
  expect(await twoMissed(seen)).toHaveLength(1);
});

test.each(['overdue', 'not reached'])('a late safe report for day seven (%s) does not clear later missed visits', async (was) => {
  const caseRef = await onTheWay({ level: 'high' });
  service.clock.set('2027-03-30T15:00:00.000Z');
  await arrive(caseRef, { condition: 'safe', at: LANDS });
  const [week, ...months] = (await followUps(caseRef)).map(({ id }) => id);
  const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
  if (was === 'not reached') await report(week!, silence);
  service.clock.set('2027-05-21T09:00:00.000Z');
  await service.due();
  await report(months[1]!, silence);
  const alarms = await twoMissed(caseRef);
  service.clock.advance({ days: 1 });
  expect((await report(week!)).status).toBe(201);
  expect(await Promise.all(alarms.map(isCleared))).toEqual([false, false]);
  expect((await report(months[1]!)).status).toBe(201);
  expect(await Promise.all(alarms.map(isCleared))).toEqual([true, true]);
});

test.each([
  ['is listed', false],
  ['was another partner’s', true],
  ['has left the list', true],
  ['lies before an extra one', true],
])('when the twelfth-month visit %s, a late safe report clears all missed visits: %s', async (twelfth, endsAll) => {
  const caseRef = await arrived();
  const ids = (await followUps(caseRef)).map(({ id }) => id);
  const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
  const isExtra = twelfth === 'lies before an extra one';
  await report(ids[0]!);
  service.clock.set('2028-03-25T09:00:00.000Z');
  await service.due();
  await (isExtra ? report(ids[0]!, { ...silence, retrafficking: 'suspected' }) : report(ids[3]!, silence));
  if (twelfth === 'was another partner’s')
    await service.db.query('UPDATE follow_up SET organisation = NULL WHERE follow_up_id = $1', [ids[3]]);
  service.clock.advance({ days: twelfth === 'has left the list' ? 91 : 1 });
  const alarms = await twoMissed(caseRef);
  expect((await report(ids[isExtra ? 3 : 2]!)).status).toBe(201);
  expect(await Promise.all(alarms.map(isCleared))).toEqual([true, endsAll]);
});

describe('a report with a contact time', () => {
  const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
  const refusal = (rule: string) => [{ pointer: '#/happenedAt', rule }];

  test('an old contact does not clear a later missed visit, but its danger counts', async () => {
    const caseRef = await arrived();
    const ids = (await followUps(caseRef)).map(({ id }) => id);
    service.clock.set('2027-06-23T09:00:30.000Z');
    for (const id of ids.slice(0, 2)) await report(id, silence);
    const [missed] = await twoMissed(caseRef);
    service.clock.advance({ days: 1 });
    const happenedAt = '2027-06-20T09:00:00Z';
    expect((await report(ids[1]!, { happenedAt })).body.errors).toMatchObject(refusal('contact-too-old'));
    expect((await report(ids[1]!, { happenedAt, safety: 'threatened' })).body).toMatchObject({ adverse: true });
    expect(await isCleared(missed!)).toBe(false);
    expect((await report(ids[1]!, { happenedAt: '2027-06-23T09:00:00Z' })).status).toBe(201);
    expect(await isCleared(missed!)).toBe(true);
  });

  test('an earlier threat leaves the day-seven visit open', async () => {
    const caseRef = await onTheWay({ level: 'high' });
    service.clock.set('2027-04-04T15:00:00.000Z');
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    const week = (await followUps(caseRef))[0]!.id;
    await report(week, silence);
    await report(week, { safety: 'threatened', happenedAt: '2027-04-02T09:00:00Z' });
    expect((await report(week)).status).toBe(201);
  });

  test('the last visit remains open until a contact is reported that is later than every missed visit', async () => {
    const caseRef = await arrived();
    const ids = (await followUps(caseRef)).map(({ id }) => id);
    service.clock.set('2028-03-25T09:00:00.000Z');
    for (const id of ids.slice(0, 3)) await report(id, silence);
    expect((await report(ids[3]!, { happenedAt: '2028-03-24T09:00:00Z' })).body.errors).toMatchObject(refusal('contact-too-old'));
    await report(ids[3]!, { happenedAt: '2028-03-25T09:00:00Z' });
    expect(await Promise.all((await twoMissed(caseRef)).map(isCleared))).toEqual([true, true]);
  });

  test('a danger report does not clear a later missed visit', async () => {
    const caseRef = await arrived();
    const ids = (await followUps(caseRef)).map(({ id }) => id);
    await report(ids[0]!);
    service.clock.set('2028-03-25T09:00:00.000Z');
    await service.due();
    await report(ids[3]!, silence);
    service.clock.advance({ days: 91 });
    const alarms = await twoMissed(caseRef);
    expect((await report(ids[2]!, { safety: 'threatened', happenedAt: '2027-09-24T09:00:00Z' })).status).toBe(201);
    expect(await Promise.all(alarms.map(isCleared))).toEqual([true, false]);
  });

  test.each([
    ['2027-03-24T09:00:00Z', 'contact-too-old'],
    ['2037-04-23T09:00:00Z', 'not-in-future'],
  ])('a contact on %s (%s) uses up no visit, but danger is accepted', async (happenedAt, rule) => {
    const id = (await followUps(await arrived()))[0]!.id;
    expect((await report(id, { happenedAt })).body.errors).toMatchObject(refusal(rule));
    expect((await report(id, { happenedAt, safety: 'harmed' })).body).toMatchObject({ adverse: true });
    expect((await report(id, { happenedAt, ...silence })).body).toMatchObject({ followUpId: id });
  });
});

test('counts two missed visits across a change of partner', async () => {
  const caseRef = await arrived();
  const [first, second] = await followUps(caseRef);
  const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
  await report(first?.id ?? '', silence);
  // This is the state after a change of lead partner, in which neither partner sees the visit.
  await service.db.query('UPDATE follow_up SET organisation = NULL WHERE follow_up_id = $1', [first?.id]);
  service.clock.set('2027-06-23T09:00:00.000Z');
  await report(second?.id ?? '', silence);
  expect(await twoMissed(caseRef)).toHaveLength(1);
});

test('ending visits early alerts monitors once and keeps the missed-visit alert', async () => {
  const [early, last] = [await arrived(), await arrived()];
  service.clock.set('2028-03-25T09:00:00.000Z');
  await service.due();
  const [[first], [, , , twelfth]] = [await followUps(early), await followUps(last)];
  for (const visit of [first, twelfth]) expect((await report(visit?.id ?? '', { wish: 'stop' })).status).toBe(201);
  await report(first?.id ?? '', { wish: 'stop', safety: 'threatened' });
  await service.settled();
  const raisedAlerts = [early, last]
    .flatMap((each) => service.published<AttentionRaised>(AttentionRaised, about(each)))
    .filter(({ code }) => code === 'AL-44');
  expect(raisedAlerts).toMatchObject([{ caseRef: early, audience: [{ role: 'monitor' }] }]);
  expect(await twoMissed(early)).not.toEqual([]);
  const keys = (await followUps(early)).map(({ id }) => `AL-19:${id}:missed`);
  expect(service.published<AttentionCleared>(AttentionCleared, ({ dedupeKey }) => keys.includes(dedupeKey))).toEqual([]);
});

test('accepts a danger report and a withdrawal of consent on a visit that is already reported', async () => {
  const caseRef = await arrived();
  const id = (await followUps(caseRef))[0]?.id ?? '';
  await report(id);
  expect((await report(id, { safety: 'threatened' }, OTHER)).status).toBe(404);
  expect((await report(id, { safety: 'threatened' }, COORDINATOR)).body).toMatchObject({ adverse: true, last: false });
  await alarm(caseRef, 'AL-19', 'critical');
  expect(await service.rows('SELECT adverse FROM follow_up WHERE follow_up_id = $1', [id])).toEqual([{ adverse: false }]);
  expect((await report(id, { wish: 'stop' })).body).toMatchObject({ stopped: true, last: true });
});

test('accepts a delayed danger report and a withdrawal of consent from the former partner', async () => {
  const caseRef = await arrived();
  const id = (await followUps(caseRef))[0]?.id ?? '';
  await service.db.query(`UPDATE follow_up SET organisation = 'ngo-lighthouse' WHERE case_ref = $1`, [caseRef]);
  expect((await report(id)).status).toBe(404);
  expect((await report(id, { safety: 'harmed' })).body).toMatchObject({ adverse: true, concernId: expect.any(String) as unknown });
  expect(await service.expectPublished(ConcernRaised, about(caseRef))).toMatchObject({ organisation: 'ngo-harbour', safety: 'harmed' });
  expect(await states(caseRef)).toBe('planned,planned,planned,planned');

  // The refusal of visits is accepted too, because a visit by the new partner may itself endanger the person. Intake is notified each time.
  const no = { safety: 'threatened', wish: 'stop' };
  for (const user of [CASEWORKER, COORDINATOR] as const) expect((await report(id, no, user)).body).toMatchObject({ stopped: true });
  expect(await states(caseRef)).toBe('stopped,stopped,stopped,stopped');
  expect(service.published(FollowUpRecorded, about(caseRef))).toMatchObject([{ stopped: true, adverse: true }, { stopped: true }]);
});

test('records only once that a person was found after a missed visit, and not after consent was withdrawn', async () => {
  const caseRef = await arrived();
  const ids = (await followUps(caseRef)).map(({ id }) => id);
  const silence = { contact: 'not-reached', safety: 'unknown', retrafficking: 'unknown' };
  const listed = async (): Promise<unknown> => (await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items;
  service.clock.set('2027-09-23T09:00:00.000Z');
  for (const id of ids.slice(0, 3)) await report(id, silence);
  service.clock.set('2028-06-24T09:00:00.000Z');
  expect(await listed()).toMatchObject([{ month: 12 }]);
  service.clock.set('2028-03-23T09:00:00.000Z');
  expect(await listed()).toMatchObject([{ month: 6, state: 'not-reached' }, { month: 12 }]);
  await report(ids[3]!, silence);
  service.clock.set('2028-06-22T09:00:00.000Z');
  expect(await listed()).toEqual([]);
  service.clock.set('2028-03-25T09:00:00.000Z');
  expect(await listed()).toMatchObject([{ followUpId: ids[3], state: 'not-reached' }]);
  expect((await report(ids[3]!, silence)).status).toBe(409);
  expect((await report(ids[3]!)).status).toBe(201);
  expect(await listed()).toEqual([]);
  const found = await service.expectPublished<FollowUpRecorded>(
    FollowUpRecorded,
    (each) => each.caseRef === caseRef && each.notReached === false,
  );
  expect(found).toMatchObject({ month: 12, last: true, adverse: false });
  expect(await service.rows('SELECT FROM follow_up WHERE not_reached')).toHaveLength(4);
  expect((await report(ids[3]!)).status).toBe(409);
  expect((await report(ids[2]!, { wish: 'stop' })).body).toMatchObject({ stopped: true });
  expect((await report(ids[1]!)).status).toBe(409);
});

test('ignores a repeated report with the same content and time', async () => {
  const caseRef = await arrived();
  const id = (await followUps(caseRef))[0]?.id ?? '';
  const happenedAt = service.clock.now().toISOString();
  const [danger, no] = [
    { safety: 'threatened', happenedAt },
    { wish: 'stop', happenedAt },
  ];
  const undated = { safety: 'threatened' };
  const unreached = { ...danger, contact: 'not-reached', retrafficking: 'unknown' };
  for (const news of [danger, { ...danger, retrafficking: 'suspected' }, undated, undated, unreached, unreached, no])
    expect((await report(id, news)).status).toBe(201);
  const { facts: known, ...more } = facts({ recordedAt: happenedAt });
  await service.send(messageOf(ReturnRevised, { ...more, caseRef, revision: 3, facts: { ...known, monitoringChoice: 'accepted' } }));
  await until(async () => (await followUps(caseRef)).at(-1)?.state === 'planned');
  for (const old of [danger, no]) expect((await report(id, old)).body.type).toBe('/problems/already-reported');
  expect((await report(id, no, OTHER)).status).toBe(404);
  service.clock.advance({ minutes: 1 });
  expect((await report(id, { ...no, happenedAt: service.clock.now().toISOString() })).body).toMatchObject({ stopped: true });
});

test('a recorded death stops visits, and its retraction resumes them', async () => {
  const caseRef = await arrived();
  service.clock.set('2027-05-04T09:00:00.000Z');
  await service.due();
  const { dedupeKey } = await alarm(caseRef, 'AL-18');
  await service.send(messageOf(ReturnClosed, returnEvent(caseRef, 8)));
  expect(await states(caseRef)).toBe('stopped,stopped,stopped,stopped');
  await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === dedupeKey);
  expect(await service.rows('SELECT FROM reservation WHERE case_ref = $1 AND NOT released', [caseRef])).toEqual([]);
  await service.send(departed(caseRef, { version: 9 }));
  expect(await states(caseRef)).toBe('planned,planned,planned,planned');
  expect((await service.call(CASEWORKER, 'get', '/api/follow-ups')).body.items).toHaveLength(4);
  const [asked] = (await service.call(COORDINATOR, 'get', '/api/support-requests?open=true')).body.items as PartnerView[];
  expect(asked?.plannedWeeks?.from).toBe('2027-05-03');
  await service.due(); // the authority's mistake does not postpone the alarm
  expect(await states(caseRef)).toBe('overdue,planned,planned,planned');
});

test.each([
  ['in order', true],
  ['with the retraction still on its way', false],
])('a second departure plans a new arrival and new visits: %s', async (_, isInOrder) => {
  const caseRef = await arrived();
  await report((await followUps(caseRef))[0]?.id ?? '');
  if (isInOrder) {
    await service.send(messageOf(ReturnReopened, returnEvent(caseRef, 8)));
    expect(await states(caseRef)).toBe('recorded,stopped,stopped,stopped');
  }
  const again = { version: 9, departedAt: '2027-04-24T08:00:00.000Z', scheduledArrivalAt: null, outside: true };
  await service.send(departed(caseRef, again));
  await service.settled();
  service.clock.set('2027-04-24T21:00:00.000Z');
  await service.due();
  await alarm(caseRef, 'AL-17', 'high');
  expect((await arrive(caseRef, { condition: 'safe', at: '2027-04-24T20:00:00.000Z' })).status).toBe(201);
  expect(await states(caseRef)).toBe('recorded,stopped,stopped,stopped,planned,planned,planned,planned');
});

test('overdue visits raise AL-18, two in a row AL-19, and a late report clears them', async () => {
  const caseRef = await arrived();
  const plan = await followUps(caseRef);
  service.clock.set('2027-05-03T13:59:00.000Z');
  await service.due();
  await service.settled();
  expect(service.published(FollowUpOverdue, about(caseRef))).toEqual([]);
  service.clock.set('2027-05-03T14:00:00.000Z');
  await service.due();
  expect(await service.expectPublished(FollowUpOverdue, about(caseRef))).toMatchObject({ followUpId: plan[0]?.id, secondInARow: false });
  const overdue = await alarm(caseRef, 'AL-18');
  expect(overdue).toMatchObject({ severity: 'warning', audience: [{ role: 'partner-coordinator', organisation: 'ngo-harbour' }] });
  service.clock.set('2027-07-04T14:00:00.000Z');
  await service.due();
  expect(
    await service.expectPublished<FollowUpOverdue>(FollowUpOverdue, (each) => each.caseRef === caseRef && each.secondInARow === true),
  ).toMatchObject({
    followUpId: plan[1]?.id,
  });
  const missed = await alarm(caseRef, 'AL-19');
  service.clock.set('2027-10-04T14:00:00.000Z');
  await service.due();
  const again = await service.expectPublished(AttentionRaised, (each) => each.code === 'AL-19' && each.dedupeKey !== missed.dedupeKey && each.caseRef === caseRef); // prettier-ignore
  expect((await report(plan[1]?.id ?? '')).status).toBe(201);
  expect([await isCleared(missed), await isCleared(again)]).toEqual([true, false]);
  expect((await report(plan[2]?.id ?? '')).status).toBe(201);
  expect(await isCleared(again)).toBe(true);
  expect((await report(plan[0]?.id ?? '')).status).toBe(201);
  await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === overdue.dedupeKey);
});

test.each([
  ['safe although nobody was reached', { contact: 'not-reached' }],
  ['an unknown value', { safety: 'fine' }],
  ['a rating beyond five', { rating: 6 }],
  ['an unknown service', { services: [{ service: 'SV-99', delivered: 'yes' }] }],
  [
    'the same service twice',
    {
      services: [
        { service: 'SV-01', delivered: 'yes' },
        { service: 'SV-01', delivered: 'no' },
      ],
    },
  ],
  ['free text', { notes: 'she said' }],
])('rejects a report with %s', async (_, body) => {
  const caseRef = await arrived();
  const [first] = await followUps(caseRef);
  expect((await report(first?.id ?? '', body)).status).toBe(422);
  expect((await followUps(caseRef))[0]?.state).toBe('planned');
});
