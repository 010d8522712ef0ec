import {
  AttentionCleared,
  AttentionRaised,
  ConcernRaised,
  FollowUpRecorded,
  messageOf,
  ReturnReopened,
  ReturnRevised,
} from '@safeguard/contracts';
import { newId } from '@safeguard/platform';
import { until } from '@safeguard/testing';
import { facts, OTHER } from '../../../test/harness.js';
import { ReturnEventService } from '../return-event/return-event.service.js';
import { IntakeFactsService } from '../support-request/intake-facts.service.js';
import {
  about,
  alarm,
  arrive,
  arrived,
  departed,
  DEPARTED,
  firstVisit,
  followUps,
  LANDS,
  onTheWay,
  report,
  returnEvent,
  service,
  states,
  useArrivalFixture,
} from '../../../test/arrival-fixture.js';

useArrivalFixture();

test('stops visits at the person’s request (CN-05)', async () => {
  const caseRef = await arrived();
  const plan = await followUps(caseRef);
  expect((await report(plan[0]?.id ?? '', { wish: 'stop' })).body).toMatchObject({ stopped: true, last: true });
  expect((await followUps(caseRef)).map((each) => each.state)).toEqual(['recorded', 'stopped', 'stopped', 'stopped']);
  for (const [at, slug] of ['already-reported', 'monitoring-stopped'].entries())
    expect((await report(plan[at]?.id ?? '')).body).toMatchObject({ type: `/problems/${slug}`, caseRef });
  // Danger is still accepted, but nothing else about the person's life is stored.
  for (const [at, danger] of [{ safety: 'harmed' }, { retrafficking: 'suspected' }].entries())
    expect((await report(plan[at]?.id ?? '', { ...danger, housing: 'fragile' })).body).toMatchObject({ adverse: true, last: true });
  await service.settled();
  expect(service.published<AttentionRaised>(AttentionRaised, about(caseRef)).filter(({ code }) => code === 'AL-19')).toHaveLength(2);
  expect(await service.rows('SELECT safety, retrafficking FROM concern WHERE case_ref = $1 ORDER BY 1', [caseRef])).toEqual([
    { safety: 'harmed', retrafficking: 'none' },
    { safety: 'unknown', retrafficking: 'suspected' },
  ]);
  expect((await followUps(caseRef)).map((each) => each.state)).toEqual(['recorded', 'stopped', 'stopped', 'stopped']);
});

test('accepts a withdrawal of consent from the former partner, unless that partner is barred', async () => {
  const caseRef = await arrived();
  const id = (await followUps(caseRef))[0]?.id ?? '';
  expect((await report(id, { wish: 'stop' }, OTHER)).status).toBe(404);
  for (const table of ['arrival', 'follow_up']) await service.db.query(`UPDATE ${table} SET organisation = 'ngo-lighthouse'`);
  await service.db.query('UPDATE support_case SET barred_partners = ARRAY (SELECT partner_id FROM partner)');
  expect((await report(id, { wish: 'stop' })).status).toBe(404);
  await service.db.query(`UPDATE support_case SET barred_partners = '{}'`);
  expect((await report(id, { wish: 'stop' })).body).toEqual({ followUpId: id, adverse: false, last: true, stopped: true });
  expect(await states(caseRef)).toBe('stopped,stopped,stopped,stopped');
  expect(service.published(FollowUpRecorded, about(caseRef))).toMatchObject([{ stopped: true, adverse: false }]);
  expect(service.published(ConcernRaised, about(caseRef))).toEqual([]);
});

test('withdrawing CN-05 at the authority stops visits and reminders', async () => {
  const declined = (caseRef: string) => {
    const { facts: known, ...more } = facts();
    return messageOf(ReturnRevised, { ...more, caseRef, revision: 2, facts: { ...known, monitoringChoice: 'declined' } });
  };
  const caseRef = await arrived();
  service.clock.set('2027-05-03T14:00:00.000Z');
  await service.due();
  const overdue = await alarm(caseRef, 'AL-18');
  await service.send(declined(caseRef));
  await until(async () => (await followUps(caseRef)).every(({ state }) => state === 'stopped'));
  await service.expectPublished(AttentionCleared, (each) => each.dedupeKey === overdue.dedupeKey);

  const travelling = await onTheWay();
  await service.send(declined(travelling));
  await until(
    async () => (await service.rows('SELECT FROM arrival WHERE case_ref = $1 AND monitoring_declined', [travelling])).length === 1,
  );
  service.clock.set('2027-03-23T15:00:00.000Z');
  expect((await arrive(travelling, { condition: 'safe', at: LANDS })).body.followUps).toEqual([]);
});

test('renewed CN-05 consent resumes due and future visits', async () => {
  const revisionWith = (caseRef: string, revision: number, monitoringChoice: string) => {
    const { facts: known, ...more } = facts({ recordedAt: service.clock.now().toISOString() });
    return messageOf(ReturnRevised, { ...more, caseRef, revision, facts: { ...known, monitoringChoice } });
  };
  const states = async (caseRef: string) => (await followUps(caseRef)).map(({ state }) => state);
  const caseRef = await arrived();
  await service.send(revisionWith(caseRef, 2, 'declined'));
  await until(async () => (await states(caseRef)).every((state) => state === 'stopped'));
  const travelling = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: 'declined' } });
  service.clock.set('2027-03-23T15:00:00.000Z');
  expect((await arrive(travelling, { condition: 'safe', at: LANDS })).body.followUps).toEqual([]);

  service.clock.set('2027-05-10T14:00:00.000Z'); // the first visit would have been in April
  await service.send(revisionWith(caseRef, 3, 'accepted'));
  await service.send(revisionWith(travelling, 2, 'accepted'));
  await until(async () => (await states(caseRef)).includes('planned') && (await states(travelling)).length > 0);
  await service.due(); // nobody had to make it, so it is not overdue
  expect(await states(caseRef)).toEqual(['planned', 'planned', 'planned', 'planned']);
  expect(await alarm(caseRef, 'AL-44')).toMatchObject({ audience: [{ role: 'monitor' }] });
  expect(await states(travelling)).toEqual(['planned', 'planned', 'planned']);
  const [, second] = await followUps(caseRef);
  service.clock.set('2027-06-20T09:00:00.000Z');
  expect((await report(second?.id ?? '')).status).toBe(201);

  // A refusal given to the partner comes back in the authority's revision, and renewed consent arrives the same way.
  const [, , third] = await followUps(caseRef);
  expect((await report(third?.id ?? '', { wish: 'stop' })).body).toMatchObject({ stopped: true });
  await service.send(revisionWith(caseRef, 4, 'declined'));
  await until(async () => (await service.rows('SELECT FROM arrival WHERE case_ref = $1 AND monitoring_declined', [caseRef])).length === 1);
  await service.send(revisionWith(caseRef, 5, 'accepted'));
  await until(async () => (await states(caseRef)).at(-1) === 'planned');
});

test('renewed consent resumes visits that were stopped through the partner', async () => {
  const caseRef = await arrived();
  const [first] = await followUps(caseRef);
  expect((await report(first?.id ?? '', { wish: 'stop' })).body).toMatchObject({ stopped: true });
  const { facts: known, ...more } = facts({ recordedAt: service.clock.now().toISOString() });
  // Only the newest message of a batch is read, so the revision with the refusal is never seen.
  await service.send(messageOf(ReturnRevised, { ...more, caseRef, revision: 3, facts: { ...known, monitoringChoice: 'accepted' } }));
  await until(async () => (await followUps(caseRef)).at(-1)?.state === 'planned');
});

test.each([
  ['declined', 'accepted', 'planned,planned,planned'],
  ['accepted', 'declined', 'stopped,stopped,stopped,stopped'],
] as const)('visits %s, then %s during a departure correction: the last choice counts', async (first, last, expected) => {
  const caseRef = await onTheWay({}, { facts: { ...facts().facts, monitoringChoice: first } });
  service.clock.set('2027-04-24T09:00:00.000Z');
  await arrive(caseRef, { condition: 'safe', at: LANDS });
  await service.send(messageOf(ReturnReopened, returnEvent(caseRef, 8)));
  await service.settled();
  await service.send(messageOf(ReturnRevised, { ...facts({ facts: { ...facts().facts, monitoringChoice: last } }), caseRef, revision: 2 }));
  await service.settled();
  await service.send(departed(caseRef, { version: 9, revision: 2 }));
  expect(await states(caseRef)).toBe(expected);
});

test.each([
  [[[2, 4]], true],
  [[[4], [2]], true],
  [[[3], [4], [2]], false],
  [[[4], [2], [3]], false],
  [[[3, 4], [2]], false],
])('the last choice counts: declined (2), accepted (3), unknown (4) in batches %j', async (batches, declined) => {
  const caseRef = await onTheWay();
  const revisionWith = (revision: number) =>
    facts({ caseRef, revision, facts: { ...facts().facts, monitoringChoice: ['declined', 'accepted'][revision - 2] ?? 'unknown' } });
  for (const batch of batches) await service.asSystem((tx) => service.app.get(IntakeFactsService).ask(tx, batch.map(revisionWith)));
  expect(await service.rows('SELECT monitoring_declined AS declined FROM arrival')).toEqual([{ declined }]);
  if (declined) await alarm(caseRef, 'AL-44');
});

const declinedVisits = () => service.rows('SELECT monitoring_declined AS declined FROM arrival');

/** Replays a list of events. Each is a revision with its choice about visits, or a departure with the revision that it names. */
async function replay(caseRef: string, sequence: string, recordedAt = DEPARTED): Promise<void> {
  for (const step of sequence.split(' ')) {
    const [monitoringChoice, revision] = [step.slice(0, -2), Number(step.at(-1))];
    const revised = facts({ caseRef, revision, recordedAt, facts: { ...facts().facts, monitoringChoice } });
    await service.asSystem((tx) =>
      step.startsWith('left')
        ? service.app.get(ReturnEventService).depart(tx, [departed(caseRef, { revision, version: 7 + revision })])
        : service.app.get(IntakeFactsService).ask(tx, [revised]),
    );
  }
}

test.each([
  ['declined-2 unknown-3 left-1', true],
  ['unknown-3 declined-2 left-1', true],
  ['left-1 declined-2 unknown-3 left-3', true],
  ['left-3 unknown-3 declined-2', false],
  ['declined-2 unknown-3 left-3', false],
  ['declined-2 unknown-4 accepted-3 left-1', false],
])('a refusal holds until consent, unless removed before departure: %s', async (sequence, declined) => {
  const caseRef = newId();
  await replay(caseRef, `accepted-1 ${sequence}`);
  expect(await declinedVisits()).toEqual([{ declined }]);
  if (declined) await alarm(caseRef, 'AL-44');
});

test.each([
  ['left-1 unknown-3 left-3 declined-2', true],
  ['left-1 declined-2 unknown-4 left-4 accepted-3', false],
])('a choice made abroad counts even if it arrives after a diversion: %s', async (sequence, declined) => {
  await replay(newId(), `accepted-1 ${sequence}`, LANDS);
  expect(await declinedVisits()).toEqual([{ declined }]);
});

test.each([
  ['the same departure', DEPARTED, true],
  ['another', '2027-03-23T09:00:00.000Z', false],
])('a choice removed from the facts, when %s follows a cancelled one', async (_, departedAt, declined) => {
  const caseRef = newId();
  await replay(caseRef, 'accepted-1 left-1 declined-2 unknown-3');
  const events = service.app.get(ReturnEventService);
  await service.asSystem((tx) => events.follow(tx, [returnEvent(caseRef, 9)], 'open'));
  await service.asSystem((tx) => events.depart(tx, [departed(caseRef, { revision: 3, version: 10, departedAt })]));
  expect(await declinedVisits()).toEqual([{ declined }]);
});

const orders = (steps: string[]): string[][] =>
  steps.length === 0 ? [[]] : steps.flatMap((step, at) => orders(steps.toSpliced(at, 1)).map((rest) => [step, ...rest]));

test.each([
  ['declined-2 unknown-3 left-3', false],
  ['declined-1 left-1 unknown-2 left-2', true],
  ['left-1 declined-2 accepted-3', false],
])('message order and repetition do not change the choice: %s', async (sequence, declined) => {
  const permutations = orders(sequence.split(' ')).map((order) => ({ caseRef: newId(), order: [...order, order[0]].join(' ') }));
  for (const { caseRef, order } of permutations) await replay(caseRef, order);
  const right = await service.rows<{ ref: string }>('SELECT case_ref AS ref FROM arrival WHERE monitoring_declined = $1', [declined]);
  expect(permutations.filter(({ caseRef }) => !right.some(({ ref }) => ref === caseRef))).toEqual([]);
});

test('alerts monitors to a refusal of visits made abroad, but not to a refusal before departure', async () => {
  const [abroad, before] = [newId(), newId()];
  await replay(before, 'left-1 declined-1');
  await replay(abroad, 'accepted-1 declined-2 left-1');
  await alarm(abroad, 'AL-44');
  expect(service.published(AttentionRaised, ({ caseRef, code }) => caseRef === before && code === 'AL-44')).toEqual([]);
});

test.each(['safe', 'threatened'])('a repeated refusal outweighs consent given in between: %s', async (safety) => {
  const { caseRef, id } = await firstVisit();
  await report(id, { wish: 'stop' });
  service.clock.advance({ minutes: 2 });
  expect((await report(id, { wish: 'stop', safety })).body).toMatchObject({ stopped: true });
  await replay(caseRef, 'accepted-3', '2027-03-23T14:01:00.000Z');
  expect(await declinedVisits()).toEqual([{ declined: true }]);
  await service.expectPublished(FollowUpRecorded, (each) => each.caseRef === caseRef && each.at === service.clock.now().toISOString());
});

test('a refusal overrides consent that a fast clock dated later', async () => {
  const { caseRef, id } = await firstVisit();
  await replay(caseRef, 'accepted-2', '2027-03-23T14:01:00.000Z');
  await report(id, { wish: 'stop' });
  await replay(caseRef, 'left-2');
  expect(await declinedVisits()).toEqual([{ declined: true }]);
});

test.each(['accepted-2', 'unknown-3 accepted-2', 'left-1'])(
  'only later consent ends a refusal made to the partner: not %s',
  async (late) => {
    const caseRef = await onTheWay();
    const isVisited = async () => (await followUps(caseRef)).some(({ state }) => state === 'planned');
    service.clock.set(LANDS);
    await arrive(caseRef, { condition: 'safe', at: LANDS });
    await report((await followUps(caseRef))[0]!.id, { wish: 'stop' });
    await replay(caseRef, late);
    expect(await isVisited()).toBe(false);
    await replay(caseRef, 'accepted-5', '2027-03-23T14:01:00.000Z');
    expect(await isVisited()).toBe(true);
  },
);

test('a request for more support that is sent with a repeated refusal reaches the officer', async () => {
  const { caseRef, id } = await firstVisit();
  await report(id, { wish: 'stop' });
  await report(id, { wish: 'stop', action: 'more-support' });
  expect(await alarm(caseRef, 'AL-45')).toMatchObject({ reasons: ['more-support'] });
});
