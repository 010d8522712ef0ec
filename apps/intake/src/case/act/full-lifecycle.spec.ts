import { randomUUID } from 'node:crypto';
import {
  addWorkingDays,
  ArrivalConfirmed,
  dayOf,
  FollowUpRecorded,
  messageOf,
  ReturnDeparted,
  ReturnHourChanged,
  ReturnStatusChanged,
} from '@safeguard/contracts';
import { until } from '@safeguard/testing';
import { ActingIntake, APPROVE } from '../../../test/acting-intake.js';
import { addPerson } from '../../../test/case-file.js';
import type { CaseFile } from '../../../test/case-file.js';
import { simulateRemoteKeys } from '../../../test/remote-keys.js';
import { confirmationMessage } from '../../../test/running-intake.js';

let intake: ActingIntake;
beforeAll(async () => {
  intake = await ActingIntake.start();
});
afterAll(() => intake.stop());

const NOTIFIED = { told: ['person'], language: 'fr', understood: true, copyHandedOver: true, interpreter: 'register 14' };
const contact = { name: 'Duty desk', organisation: 'ngo-harbour', phone: '+1 555 0100' };
const legs = (day: string, hour: string) => [
  {
    from: 'VIE',
    fromCountry: 'AT',
    to: 'LOS',
    toCountry: 'NG',
    departsLocal: `${day}T${hour}:00`,
    departsZone: 'Europe/Vienna',
    arrivesLocal: `${day}T${String(Number(hour) + 7).padStart(2, '0')}:30`,
    arrivesZone: 'Africa/Lagos',
    carrier: 'XX 123',
    contact,
  },
];
const shifted = (day: string, days: number): string => dayOf(new Date(Date.parse(`${day}T00:00:00Z`) + days * 86_400_000));

test('case V-0 completes its lifecycle: approval, notification, objection period, checks, rebooking, departure, arrival, follow-up and closure', async () => {
  const file: CaseFile = await intake.given();
  await addPerson(intake.acts, file);
  const keys = simulateRemoteKeys(intake);
  const window = { earliest: shifted(dayOf(intake.clock.now()), 21), latest: shifted(dayOf(intake.clock.now()), 23) };
  const expectState = async (state: string) => {
    expect(await intake.stateOf(file)).toBe(state);
  };

  // One officer approves, but departure is not allowed yet.
  expect((await intake.act('olga.officer', file, 'decision', APPROVE)).body).toMatchObject({ state: 'approved' });
  const early = await intake.act('olga.officer', file, 'departure', {});
  expect(early.status).toBe(409);
  const codes = early.body.obstacles.map(({ code }: { code: string }) => code);
  expect(codes).toEqual(
    expect.arrayContaining(['consent', 'fitness', 'litigation', 'papers-and-plan', 'not-told', 'no-journey', 'outside-window']),
  );

  // A day later the person is notified in a language they understand, which starts the objection period (T-08).
  await intake.clock.advance({ days: 1 });
  expect((await intake.act('olga.officer', file, 'notified', NOTIFIED)).body).toMatchObject({ state: 'approved' });
  const windowEnds = addWorkingDays(intake.clock.now(), 5);

  // The flight is booked for the first day of the window.
  const planned = await intake.post('olga.officer', '/api/journeys', { legs: legs(window.earliest, '10'), returns: [file.caseRef] });
  expect(planned.body).toMatchObject({ version: 1, cancelled: false, returns: [file.caseRef] });

  // On the evening before travel the objection period is over, and the four pre-departure checks are recorded.
  await intake.clock.moveTo(new Date(`${shifted(window.earliest, -1)}T18:00:00Z`));
  expect(intake.clock.now().getTime()).toBeGreaterThan(windowEnds.getTime());
  for (const kind of ['consent', 'fitness', 'litigation']) {
    expect((await intake.act('olga.officer', file, 'rechecks', { kind, outcome: 'holds' })).body).toMatchObject({ state: 'approved' });
  }
  // The counsellor has no access to this case.
  await intake.act('konrad.counsellor', file, 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' });
  expect(await intake.count('recheck', file)).toBe(3);
  expect((await intake.act('omar.officer', file, 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' })).status).toBe(200);

  // The flight is rebooked to the next morning. That is inside the travel window, so no revision or new decision is needed.
  await intake.clock.moveTo(new Date(`${window.earliest}T06:00:00Z`));
  const next = shifted(window.earliest, 1);
  const rebooked = await intake.send(
    'patch',
    'olga.officer',
    `/api/journeys/${planned.body.journeyId}`,
    { legs: legs(next, '09'), reason: 'Flight cancelled by the carrier.' },
    { revision: 1 },
  );
  expect(rebooked.body).toMatchObject({ version: 2 });
  expect(await intake.alert('AL-27', file)).toMatchObject({ severity: 'critical' });
  await expectState('approved');

  // The next morning an officer checks the changed plan, and the person departs after a freshness check.
  await intake.clock.moveTo(new Date(rebooked.body.departsAt));
  const obstacles = async () => (await intake.act('olga.officer', file, 'departure', {})).body.obstacles as unknown;
  expect(await obstacles()).toMatchObject([{ code: 'papers-and-plan' }, { code: 'arrival-hour' }]);
  await intake.act('olga.officer', file, 'rechecks', { kind: 'papers-and-plan', outcome: 'holds' });
  // An officer cannot confirm the new arrival time on the partner's behalf.
  expect(await obstacles()).toMatchObject([{ code: 'arrival-hour' }]);
  await until(async () => (await intake.lastMessage(intake.partner, ReturnHourChanged, file))['first'] === false);
  const { arrivesAt } = await intake.lastMessage(intake.partner, ReturnHourChanged, file);
  expect(arrivesAt).toBe(rebooked.body.arrivesAt);
  const confirmation = { confirmationId: file.confirmationId, version: 2, acceptedArrivalAt: String(arrivesAt) };
  await intake.partner.publish(confirmationMessage(file.caseRef, [shifted(window.earliest, -6), shifted(window.latest, 17)], confirmation));
  await until(async () => (await intake.count('support_confirmation', file, 'accepted_arrival_at IS NOT NULL')) === 1);
  const departed = await intake.act('olga.officer', file, 'departure', {});
  expect(departed.body).toMatchObject({ state: 'departed' });
  expect(await intake.lastMessage(intake.partner, ReturnDeparted, file)).toMatchObject({
    outside: false,
    child: false,
    level: 'standard',
    scheduledArrivalAt: rebooked.body.arrivesAt,
  });

  // The partner meets the person and follows up. Messages report these steps to intake.
  const partnerId = randomUUID();
  let version = 0;
  const about = () => ({ caseRef: file.caseRef, version: (version += 1), partnerId, at: intake.clock.now().toISOString() });
  await intake.clock.moveTo(new Date(rebooked.body.arrivesAt));
  await intake.partner.publish(messageOf(ArrivalConfirmed, { ...about(), condition: 'safe', handoverAccepted: true }));
  await until(async () => (await intake.stateOf(file)) === 'arrived');
  const soon = await intake.act('olga.officer', file, 'closing', {
    reason: 'follow-up-complete',
    explanation: 'The plan was followed to its end.',
  });
  expect(soon.body).toMatchObject({ type: '/problems/not-closable', refusals: ['not-from-this-state'] });
  for (const [month, days] of [
    [1, 31],
    [3, 61],
    [6, 91],
    [12, 183],
  ] as const) {
    await intake.clock.advance({ days });
    const fields = { ...about(), followUpId: randomUUID(), month, adverse: false, last: month === 12, stopped: false };
    await intake.partner.publish(messageOf(FollowUpRecorded, fields));
    await until(async () => (await intake.count('arrival_event', file)) === version);
    await expectState('in-follow-up');
  }
  // The evidence expired long ago, but that does not suspend the approval after a cleared departure.
  expect((await intake.get('olga.officer', `/api/returns/${file.caseRef}`)).body.approval.suspendedBecause).toBeNull();

  // The case is closed with one of the listed reasons.
  const closed = await intake.act('olga.officer', file, 'closing', {
    reason: 'follow-up-complete',
    explanation: 'The plan was followed to its end.',
  });
  expect(closed.body).toMatchObject({ state: 'closed' });
  const announcedStates = await until(() => {
    const states = intake.notification.neighbour.of(ReturnStatusChanged, file.caseRef).map(({ to }) => to);
    return states.includes('closed') ? states : undefined;
  });
  expect(announcedStates).toEqual(['approved', 'departed', 'arrived', 'in-follow-up', 'closed']);

  // No case was locked during a call to the key service.
  expect(new Set(keys.locked)).toEqual(new Set([false]));

  // The timeline lists everything, page by page, in the order in which it was recorded.
  const kinds: string[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const query: string = cursor === '' ? '?limit=4' : `?limit=4&cursor=${cursor}`;
    const page = await intake.get('mona.monitor', `/api/returns/${file.caseRef}/timeline${query}`);
    expect(page.status).toBe(200);
    for (const entry of page.body.entries) {
      kinds.push(entry.kind);
      expect(entry.recordedBy).toBeNull();
    }
    cursor = page.body.next;
  }
  const humanActs = [
    'submit',
    'add-evidence',
    'approve',
    'notify',
    'plan-journey',
    'recheck',
    'recheck',
    'recheck',
    'recheck',
    'change-journey',
    'recheck',
    'depart',
    'close',
  ];
  expect(kinds.filter((kind) => humanActs.includes(kind))).toEqual(humanActs);
  expect(kinds.filter((kind) => kind.startsWith('arrival-'))).toEqual([
    'arrival-confirmed',
    ...Array.from({ length: 4 }, () => 'arrival-follow-up'),
  ]);
});
