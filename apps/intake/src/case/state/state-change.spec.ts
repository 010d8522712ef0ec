import { ReturnClosed, ReturnRefused, ReturnUpdated } from '@safeguard/contracts';
import { validateSync } from 'class-validator';
import { FIRST, NOW, readyCase } from '../../../test/standing.js';
import { raised } from '../act/alert-messages.js';
import { waitEnded } from '../act/arrival-wait-alerts.js';
import type { CaseSnapshot } from './case-snapshot.js';
import { deriveState } from './return-state.js';
import { attentionOver, stateChange } from './state-change.js';

test('whoever has a case open hears of an act, and of other reasons, that leave its state as it was; nothing else is said twice', () => {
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
  const told = { ...ready, eventVersion: 4, stored };
  expect(stateChange(told, derived, NOW)).toMatchObject({ messages: [], unchanged: true });
  for (const change of [
    stateChange(told, derived, NOW, []),
    stateChange({ ...told, stored: { ...stored, reasons: ['T-06'] } }, derived, NOW),
  ]) {
    expect(change).toMatchObject({ eventVersion: 4, messages: [{ caseRef: ready.caseRef, version: 4 }] });
    expect(change.messages[0]).toBeInstanceOf(ReturnUpdated);
  }
});

test.each([
  ['refused', { decisions: [{ ...FIRST, outcome: 'refuse' }] }, ReturnRefused],
  ['withdrawn', { withdrawnAt: NOW }, ReturnClosed],
] as const)('whoever awaits her hears that the return is %s again, once a removal is unsaid', (_, differences, message) => {
  const stored = { ...readyCase().stored, state: 'departed-outside', announcedState: 'departed-outside' } as const;
  const standing = readyCase({ ...differences, stored });
  const told = stateChange(standing, deriveState(standing, NOW), NOW, []).messages.filter((each) => each instanceof message);
  expect(told.map((each) => validateSync(each).map(({ property }) => property))).toEqual([[]]);
});

test('who left without support is not out of it: that alert is ended by whoever finds partners', () => {
  const ready = readyCase();
  const departure = { departedAt: NOW, scheduledArrivalAt: NOW } as NonNullable<typeof ready.departure>;
  const gone: CaseSnapshot = { ...ready, departure, confirmations: [], lostServices: ['SV-23'] };
  const said = (standing: CaseSnapshot, key: string): unknown[] => {
    const stored = { ...standing.stored, attention: [key] };
    const { messages } = stateChange({ ...standing, stored }, deriveState(standing, NOW), NOW);
    return messages.filter((message) => 'dedupeKey' in message);
  };
  const over = (key: string) => attentionOver(key, ready.caseRef, NOW);
  expect(said(ready, 'AL-10')).toEqual([over('AL-10')]);
  expect(said(gone, 'AL-10')).toEqual([]);
  // The critical one is intake's alone: nobody else would end it.
  expect(said(gone, 'AL-10:critical')).toMatchObject([
    { dedupeKey: `AL-10:${ready.caseRef}`, severity: 'critical', reasons: ['SV-23'] },
    over('AL-10:critical'),
  ]);
  expect(said({ ...ready, departure }, 'AL-10:critical')).toEqual([over('AL-10:critical')]);
});

test.each([
  ['AL-07', true],
  ['AL-10:critical', true],
  ['AL-10', false],
  ['AL-17', false],
])('%s calls again whoever took on an earlier one whose end was lost: %s', (key, callsAgain) => {
  const ready = readyCase();
  const attention = [{ code: 'AL-07', key, severity: 'high', reasons: [], dueAt: null }] as const;
  expect(stateChange(ready, { ...deriveState(ready, NOW), attention }, NOW).messages.at(-1)).toMatchObject({ callsAgain });
});

test('word of a changed journey can be sent however many partners share a case, and each of them hears', () => {
  const partnerOrganisations = Array.from({ length: 10 }, (_, index) => `partner-${String(index)}`);
  const alert = raised('AL-27', { ...readyCase(), partnerOrganisations }, { at: NOW });
  expect(validateSync(alert).flatMap(({ constraints }) => Object.keys(constraints ?? {}))).not.toContain('arrayMaxSize');
  expect(alert.audience.filter(({ role }) => role === 'partner-coordinator')).toHaveLength(10);
});

describe('AL-40', () => {
  const LATER = new Date(NOW.getTime() + 1);
  const departure = { departureId: 'd', outside: false, departedAt: NOW, scheduledArrivalAt: LATER, recordedAt: NOW };
  const due = { ...departure, scheduledArrivalAt: NOW };
  test.each<[string, Partial<CaseSnapshot>, Partial<CaseSnapshot>, string[]]>([
    ['cancelled in time', { bookedArrivalAt: LATER }, {}, []],
    ['booked anew afterwards', { bookedArrivalAt: NOW }, { bookedArrivalAt: LATER }, ['booking-undone']],
    ['closed afterwards', { bookedArrivalAt: NOW }, { bookedArrivalAt: NOW, closedAt: NOW }, ['case-closed']],
    ['the departure is recorded late', { bookedArrivalAt: NOW }, { departure: due }, []],
    ['closed during the flight', { bookedArrivalAt: LATER }, { bookedArrivalAt: LATER, closedAt: NOW }, ['case-closed']],
    ['unsaid before the hour', { departure }, {}, ['departure-undone']],
    [
      'closed after she was met',
      { departure: due, arrivals: [{ kind: 'confirmed', at: NOW, handoverAccepted: true }] },
      { closedAt: NOW },
      [],
    ],
  ])('%s', (_, before, after, expected) => {
    expect(waitEnded({ ...readyCase(), ...before }, { ...readyCase(), ...after }, NOW).flatMap(({ reasons }) => reasons)).toEqual(expected);
  });
});

test('however many reports of danger halt a return, they are one alert, which calls again with each and ends with all', () => {
  const ready = readyCase();
  const dedupeKey = `AL-41:${ready.caseRef}`;
  let { stored } = ready;
  const said = [1, 2, 2, 3, 0].map((reports) => {
    const standing = { ...ready, stored, halts: Array<'not-safe'>(reports).fill('not-safe') };
    const { messages, attention } = stateChange(standing, deriveState(standing, NOW), NOW);
    stored = { ...stored, attention };
    return messages.filter((message) => 'dedupeKey' in message && String(message.dedupeKey).startsWith('AL-41'));
  });
  const call = [{ dedupeKey, callsAgain: true }];
  expect(said).toMatchObject([call, call, [], call, [attentionOver('AL-41', ready.caseRef, NOW)]]);
});
