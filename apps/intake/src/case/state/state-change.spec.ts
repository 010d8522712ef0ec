import { ReturnClosed, ReturnRefused, ReturnUpdated } from '@safeguard/contracts';
import { validateSync } from 'class-validator';
import { FIRST, NOW, readyCase } from '../../../test/snapshots.js';
import { raisedAlert } from '../act/alert-messages.js';
import { arrivalWaitAlerts } from '../act/arrival-wait-alerts.js';
import type { CaseSnapshot } from './case-snapshot.js';
import { deriveState } from './return-state.js';
import { alertCleared, stateChange } from './state-change.js';

test('sends an update when an action or new reasons leave the state unchanged, and announces nothing else twice', () => {
  const ready = readyCase();
  const derived = deriveState(ready, NOW);
  const { state, reasons, nextChangeAt } = derived;
  const attention = derived.attention.map(({ key }) => key).sort();
  const stored = {
    ...ready.stored,
    state,
    announcedState: state,
    reasons,
    nextChangeAt,
    attention,
    support: { isPaused: false, sharesArrival: false, revision: ready.revision },
  };
  const announced = { ...ready, eventVersion: 4, stored };
  expect(stateChange(announced, derived, NOW)).toMatchObject({ messages: [], unchanged: true });
  for (const change of [
    stateChange(announced, derived, NOW, []),
    stateChange({ ...announced, stored: { ...stored, reasons: ['T-06'] } }, derived, NOW),
  ]) {
    expect(change).toMatchObject({ eventVersion: 4, messages: [{ caseRef: ready.caseRef, version: 4 }] });
    expect(change.messages[0]).toBeInstanceOf(ReturnUpdated);
  }
});

test.each([
  ['refused', { decisions: [{ ...FIRST, outcome: 'refuse' }] }, ReturnRefused],
  ['withdrawn', { withdrawnAt: NOW }, ReturnClosed],
] as const)('the return is announced as %s again after a removal without clearance is retracted', (_, differences, message) => {
  const stored = { ...readyCase().stored, state: 'departed-outside', announcedState: 'departed-outside' } as const;
  const snapshot = readyCase({ ...differences, stored });
  const announced = stateChange(snapshot, deriveState(snapshot, NOW), NOW, []).messages.filter((each) => each instanceof message);
  expect(announced.map((each) => validateSync(each).map(({ property }) => property))).toEqual([[]]);
});

test('the alert for lost support remains open after departure, so that the reintegration-partner service clears it', () => {
  const ready = readyCase();
  const departure = { departedAt: NOW, scheduledArrivalAt: NOW } as NonNullable<typeof ready.departure>;
  const gone: CaseSnapshot = { ...ready, departure, confirmations: [], lostServices: ['SV-23'] };
  const alertMessages = (snapshot: CaseSnapshot, key: string): unknown[] => {
    const stored = { ...snapshot.stored, attention: [key] };
    const { messages } = stateChange({ ...snapshot, stored }, deriveState(snapshot, NOW), NOW);
    return messages.filter((message) => 'dedupeKey' in message);
  };
  const over = (key: string) => alertCleared(key, ready.caseRef, NOW);
  expect(alertMessages(ready, 'AL-10')).toEqual([over('AL-10')]);
  expect(alertMessages(gone, 'AL-10')).toEqual([]);
  const near = { ...ready, confirmations: [], lostServices: ['SV-01'] };
  const travelDay = new Date(ready.current!.window!.earliest);
  expect(stateChange(near, deriveState(near, travelDay), travelDay).messages).toContainEqual(
    expect.objectContaining({ code: 'AL-10', severity: 'critical', reasons: ['travel-near', 'SV-01'] }),
  );
  // Only intake raises the critical key, so no other service would clear it.
  expect(alertMessages(gone, 'AL-10:critical')).toMatchObject([
    { dedupeKey: `AL-10:${ready.caseRef}`, severity: 'critical', reasons: ['SV-23'] },
    over('AL-10:critical'),
  ]);
  expect(alertMessages({ ...ready, departure }, 'AL-10:critical')).toEqual([over('AL-10:critical')]);
});

test.each([
  ['AL-07', true],
  ['AL-10:critical', true],
  ['AL-10', false],
  ['AL-17', false],
])('%s notifies again even if an earlier alert was taken and never cleared: %s', (key, callsAgain) => {
  const ready = readyCase();
  const attention = [{ code: 'AL-07', key, severity: 'high', reasons: [], dueAt: null }] as const;
  expect(stateChange(ready, { ...deriveState(ready, NOW), attention }, NOW).messages.at(-1)).toMatchObject({ callsAgain });
});

test('the alert for a changed journey is valid and reaches every partner, even when many share a case', () => {
  const partnerOrganisations = Array.from({ length: 10 }, (_, index) => `partner-${String(index)}`);
  const alert = raisedAlert('AL-27', { ...readyCase(), partnerOrganisations }, { at: NOW });
  expect(validateSync(alert).flatMap(({ constraints }) => Object.keys(constraints ?? {}))).not.toContain('arrayMaxSize');
  expect(alert.audience.filter(({ role }) => role === 'partner-coordinator')).toHaveLength(10);
});

describe('the alert for ending the wait for a traveller (AL-40)', () => {
  const LATER = new Date(NOW.getTime() + 1);
  const departure = { departureId: 'd', outside: false, departedAt: NOW, scheduledArrivalAt: LATER, recordedAt: NOW };
  const due = { ...departure, scheduledArrivalAt: NOW };
  test.each<[string, Partial<CaseSnapshot>, Partial<CaseSnapshot>, string[]]>([
    ['cancelled in time', { bookedArrivalAt: LATER }, {}, []],
    ['booked again afterwards', { bookedArrivalAt: NOW }, { bookedArrivalAt: LATER }, ['booking-undone']],
    ['closed afterwards', { bookedArrivalAt: NOW }, { bookedArrivalAt: NOW, closedAt: NOW }, ['case-closed']],
    ['the departure is recorded late', { bookedArrivalAt: NOW }, { departure: due }, []],
    ['closed during the flight', { bookedArrivalAt: LATER }, { bookedArrivalAt: LATER, closedAt: NOW }, ['case-closed']],
    ['the departure is retracted before the arrival is due', { departure }, {}, ['departure-undone']],
    [
      'aborted after the person was not met',
      { departure, arrivals: [{ kind: 'missed', at: NOW, handoverAccepted: false }] },
      {},
      ['not-seen'],
    ],
    [
      'closed after the person was met',
      { departure: due, arrivals: [{ kind: 'confirmed', at: NOW, handoverAccepted: true }] },
      { closedAt: NOW },
      [],
    ],
  ])('%s', (_, before, after, expected) => {
    expect(arrivalWaitAlerts({ ...readyCase(), ...before }, { ...readyCase(), ...after }, NOW).flatMap(({ reasons }) => reasons)).toEqual(
      expected,
    );
  });
});

test('reports of danger share one alert, which notifies again for each report and clears when all have ended', () => {
  const ready = readyCase();
  const dedupeKey = `AL-41:${ready.caseRef}`;
  let { stored } = ready;
  const alertMessages = [1, 2, 2, 3, 0].map((reports) => {
    const snapshot = { ...ready, stored, halts: Array<'not-safe'>(reports).fill('not-safe') };
    const { messages, attention } = stateChange(snapshot, deriveState(snapshot, NOW), NOW);
    stored = { ...stored, attention };
    return messages.filter((message) => 'dedupeKey' in message && String(message.dedupeKey).startsWith('AL-41'));
  });
  const call = [{ dedupeKey, callsAgain: true }];
  expect(alertMessages).toMatchObject([call, call, [], call, [alertCleared('AL-41', ready.caseRef, NOW)]]);
});
