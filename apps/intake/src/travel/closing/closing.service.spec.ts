import { randomUUID } from 'node:crypto';
import {
  ArrivalConfirmed,
  ArrivalMissed,
  AttentionCleared,
  AttentionRaised,
  ConcernRaised,
  FollowUpRecorded,
  messageOf,
  ReturnClosed,
  ReturnDeparted,
} from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { ActingIntake, REFUSE } from '../../../test/acting-intake.js';
import { addPerson, actAs, OLGA } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());
beforeEach(() => actAs(intake.acts, OLGA));

const close = (file: CaseFile, reason: string, more: object = {}, by: 'olga.officer' | 'sara.senior' | 'selim.senior' = 'olga.officer') =>
  intake.act(by, file, 'closing', { reason, explanation: 'This is how the case came to its end.', ...more });
const partnerId = randomUUID();
async function arrived(condition: 'safe' | 'concern' = 'safe', party = {}): Promise<CaseFile> {
  const file = await intake.given(party);
  await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  await intake.clock.advance({ minutes: 1 });
  const at = intake.clock.now().toISOString();
  await intake.partner.publish(
    messageOf(ArrivalConfirmed, { caseRef: file.caseRef, version: 1, partnerId, at, condition, handoverAccepted: true }),
  );
  await until(async () => (await intake.stateOf(file)) === 'arrived');
  return file;
}

test('a duplicate can be closed before departure, and a closed case accepts no further action', async () => {
  const file = await intake.given();
  expect((await close(file, 'no-reason')).status).toBe(422);
  expect((await intake.act('mona.monitor', file, 'closing', {})).status).toBe(403);
  expect((await close(file, 'duplicate')).body).toMatchObject({ type: '/problems/senior-required' });
  expect((await close(file, 'duplicate', {}, 'sara.senior')).body).toMatchObject({ state: 'closed' });
  expect((await close(file, 'duplicate', {}, 'sara.senior')).body).toMatchObject({
    type: '/problems/not-closable',
    refusals: ['already-closed'],
  });
  expect((await intake.act('olga.officer', file, 'decision', REFUSE)).body).toMatchObject({ type: '/problems/not-decidable' });
  expect((await intake.act('mona.monitor', file, 'stop', { reasons: 'Hold.' }, {})).status).toBe(409);
});

test('a senior officer can retract a mistaken closing', async () => {
  const file = await intake.given();
  const { body } = await close(file, 'registered-in-error', {}, 'selim.senior');
  const retraction = { actId: body.actId, reason: 'wrong-case', explanation: 'Another case was the duplicate.' };
  expect((await intake.act('sara.senior', file, 'retraction', retraction, {})).body).toMatchObject({ state: 'ready-for-decision' });
});

test('AL-21: a death alerts the monitor at once', async () => {
  const file = await intake.given();
  expect((await close(file, 'death')).body).toMatchObject({ state: 'closed' });
  expect(await intake.alert('AL-21', file)).toMatchObject({ severity: 'critical' });
});

test('a death abroad ends support and visits unless others were on the return, and a retraction resumes them', async () => {
  const [alone, withChild] = [await arrived(), await arrived()];
  for (const file of [alone, withChild, withChild]) await addPerson(intake.acts, file);
  await close(withChild, 'death');
  const { body } = await close(alone, 'death');
  const closed = await intake.lastMessage(intake.partner, ReturnClosed, alone);
  expect(intake.partner.neighbour.of(ReturnClosed, withChild.caseRef)).toEqual([]);
  await intake.act(
    'sara.senior',
    alone,
    'retraction',
    { actId: body.actId, reason: 'wrong-case', explanation: 'It was somebody else who died.' },
    {},
  );
  await until(() =>
    intake.partner.neighbour.of(ReturnDeparted, alone.caseRef).find(({ version }) => Number(version) > Number(closed['version'])),
  );
  // A real death after a retracted one raises a new alert, even if the first was acknowledged.
  await close(alone, 'death');
  const deathAlerts = () => intake.notification.neighbour.of(AttentionRaised, alone.caseRef).filter(({ code }) => code === 'AL-21');
  await until(() => new Set(deathAlerts().map(({ dedupeKey }) => dedupeKey)).size === 2);
});

test('declined monitoring closes a case only after a safe arrival and once the person has declined', async () => {
  const safe = await arrived();
  expect((await close(safe, 'monitoring-declined')).body.refusals).toEqual(['monitoring-not-declined']);
  await intake.clock.advance({ minutes: 1 });
  const fields = { followUpId: randomUUID(), month: 12, adverse: false, last: true, stopped: true, at: intake.clock.now().toISOString() };
  await intake.partner.publish(messageOf(FollowUpRecorded, { caseRef: safe.caseRef, version: 2, partnerId, ...fields }));
  await until(async () => (await intake.stateOf(safe)) === 'in-follow-up');
  expect((await close(safe, 'monitoring-declined')).body).toMatchObject({ state: 'closed' });

  const worrying = await arrived('concern');
  await intake.partner.publish(
    messageOf(FollowUpRecorded, { caseRef: worrying.caseRef, version: 2, partnerId, ...fields, at: intake.clock.now().toISOString() }),
  );
  await until(async () => (await intake.stateOf(worrying)) === 'in-follow-up');
  expect((await close(worrying, 'monitoring-declined')).body.refusals).toEqual(['arrival-not-safe']);
  expect((await close(worrying, 'follow-up-complete')).body.refusals).toEqual(['follow-up-not-complete']);
});

test.each([
  ['a concern', null],
  ['the last visit', {}],
  ['what others say of somebody who was not reached', { notReached: true, signsOfDanger: true }],
])('only a senior officer may close a case after danger was reported by %s', async (_, visit) => {
  const file = await arrived();
  const about = { caseRef: file.caseRef, partnerId, at: intake.clock.now().toISOString() };
  const last = { ...about, version: 2, followUpId: randomUUID(), month: 1, adverse: visit !== null, last: true, stopped: true, ...visit };
  await intake.partner.publish(messageOf(FollowUpRecorded, last));
  if (visit === null)
    await intake.partner.publish(messageOf(ConcernRaised, { ...about, version: 3, organisation: 'ngo-harbour', safety: 'harmed' }));
  await until(async () => (await intake.count('arrival_event', file)) === (visit === null ? 3 : 2));
  expect((await close(file, 'monitoring-declined')).body).toMatchObject({ type: '/problems/senior-required', dangerReported: true });
  expect((await close(file, 'monitoring-declined', {}, 'sara.senior')).body).toMatchObject({ state: 'closed' });
});

test('a last visit that did not reach the person neither completes follow-up nor counts as contact', async () => {
  const file = await arrived();
  await intake.clock.advance({ days: 365 });
  const silent = { followUpId: randomUUID(), month: 12, adverse: true, notReached: true, last: true, stopped: false };
  await intake.partner.publish(
    messageOf(FollowUpRecorded, { caseRef: file.caseRef, version: 2, partnerId, ...silent, at: intake.clock.now().toISOString() }),
  );
  await until(async () => (await intake.stateOf(file)) === 'in-follow-up');
  expect((await close(file, 'follow-up-complete')).body.refusals).toEqual(['follow-up-not-complete']);
  expect((await close(file, 'untraceable')).body.refusals).not.toContain('T-14-days');
});

test('AL-100: a year after arrival, a case without further visits gets a task to close it, until it is closed', async () => {
  const file = await arrived();
  const last = { followUpId: randomUUID(), month: 12, adverse: false, last: true, stopped: false };
  await intake.clock.advance({ days: 366 });
  await intake.partner.publish(
    messageOf(FollowUpRecorded, { caseRef: file.caseRef, version: 2, partnerId, ...last, at: intake.clock.now().toISOString() }),
  );
  const { dedupeKey } = await intake.alert('AL-100', file);
  const { items } = (await intake.get('olga.officer', '/api/returns?state=in-follow-up')).body;
  expect(items).toContainEqual(expect.objectContaining({ caseRef: file.caseRef, nextStep: { action: 'close', task: null } }));
  expect((await close(file, 'follow-up-complete')).body).toMatchObject({ state: 'closed' });
  await until(() => intake.notification.neighbour.of(AttentionCleared).find((each) => each['dedupeKey'] === dedupeKey));
});

test('T-14: untraceable needs 90 days and four attempts by two methods after the last contact, and puts the family on hold', async () => {
  const partyId = randomUUID();
  const family = `INSERT INTO party (party_id, organisation, kind, created_at) VALUES ($1, 'authority-north', 'family', guard_now())`;
  await intake.acts.query(family, [partyId]);
  const [sister, file] = [await intake.given({ partyId }), await arrived('safe', { partyId })];
  const signAt = intake.clock.now().getTime();
  const attempts = [10, 30, 50, 70].map((day, index) => ({
    at: new Date(signAt + day * 86_400_000).toISOString(),
    way: index === 0 ? 'visit' : 'call',
  }));
  await intake.clock.advance({ days: 80 });
  expect((await close(file, 'untraceable', { attempts })).body.refusals).toEqual(['T-14-days']);
  await intake.clock.advance({ days: 11 });
  expect((await close(file, 'untraceable')).body.refusals).toEqual(['T-14-attempts', 'T-14-ways']);
  expect((await close(file, 'untraceable', { attempts: attempts.slice(1) })).body.refusals).toEqual(['T-14-attempts', 'T-14-ways']);
  const { state, actId } = (await close(file, 'untraceable', { attempts })).body;
  expect(state).toBe('closed');
  expect((await intake.get('sara.senior', `/api/returns/${sister.caseRef}`)).body.halts).toEqual(['not-safe']);
  const { reasons, audience, dedupeKey } = await intake.alert('AL-19', file);
  expect(reasons).toContain('untraceable');
  expect(audience).toContainEqual({ role: 'monitor' });
  expect(audience).toContainEqual(expect.objectContaining({ role: 'partner-coordinator' }));
  await intake.act('sara.senior', file, 'retraction', { actId, reason: 'wrong-case', explanation: 'Her partner saw her last week.' }, {});
  await until(() =>
    intake.notification.neighbour.events.some(({ type, data }) => type === AttentionCleared.type && data['dedupeKey'] === dedupeKey),
  );
});

test('T-14: being met counts as contact, even if the handover was refused', async () => {
  const file = await intake.given();
  await intake.act('olga.officer', file, 'departure-outside', { by: 'person', knownThrough: 'person', account: 'Left alone.' }, {});
  await intake.clock.advance({ days: 91 });
  const isTooEarly = async () => ((await close(file, 'untraceable', {}, 'sara.senior')).body.refusals as string[]).includes('T-14-days');
  expect(await isTooEarly()).toBe(false);
  const at = intake.clock.now().toISOString();
  await intake.partner.publish(messageOf(ArrivalMissed, { caseRef: file.caseRef, version: 1, partnerId, at, cause: 'handover-refused' }));
  await until(isTooEarly);
});
