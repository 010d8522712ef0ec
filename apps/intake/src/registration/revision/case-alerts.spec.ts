import type { ReturnState } from '@safeguard/contracts';
import { NOW, readyCase } from '../../../test/snapshots.js';
import { factAlerts, joinedAfterDepartureAlerts } from './case-alerts.js';

const inState = (state: ReturnState) => readyCase({ stored: { ...readyCase().stored, state } });

test('a legal bar raises AL-36 only if it is new and the person is in transit', () => {
  const ordered = { interimMeasure: 'yes', asylumStatus: 'wishes-to-claim' };
  for (const state of ['departed', 'departed-outside'] as const)
    expect(factAlerts(inState(state), {}, ordered, NOW)).toMatchObject([
      { code: 'AL-36', severity: 'critical', reasons: ['SG-20', 'SG-21'] },
    ]);
  const annulled = { returnDecision: 'annulled', appealStatus: 'pending' };
  expect(factAlerts(inState('departed'), {}, annulled, NOW)).toMatchObject([{ code: 'AL-36', reasons: ['SG-21'] }]);
  expect(factAlerts(inState('departed'), ordered, ordered, NOW)).toEqual([]);
  for (const state of ['approved', 'arrived'] as const) expect(factAlerts(inState(state), {}, ordered, NOW)).toEqual([]);
});

test('any other new risk raises AL-36 after a cleared departure, but not after a departure without clearance', () => {
  for (const worse of [
    { careArrangement: 'none' },
    { receivingGuardian: 'no' },
    { childSituation: 'unaccompanied' },
    { treatmentAccessible: 'no' },
  ]) {
    expect(factAlerts(inState('departed'), {}, worse, NOW)).toMatchObject([{ code: 'AL-36', reasons: ['new-warning'] }]);
    expect([...factAlerts(inState('departed'), worse, worse, NOW), ...factAlerts(inState('departed-outside'), {}, worse, NOW)]).toEqual([]);
  }
});

test('withdrawing consent to the return at the gate raises AL-36, but declining visits does not', () => {
  expect(factAlerts(inState('departed'), {}, { consentStatus: 'withdrawn' }, NOW)).toMatchObject([{ code: 'AL-36' }, { code: 'AL-15' }]);
  expect(factAlerts(inState('departed'), {}, { monitoringChoice: 'declined' }, NOW)).toEqual([]);
});

test('a change of destination in transit raises AL-36, but the first known destination does not', () => {
  const lagos = { destinationCountry: 'NG', destinationRegion: 'NG-LA' };
  for (const moved of [{ ...lagos, destinationRegion: 'NG-ED' }, { destinationCountry: 'NG' }, { destinationCountry: 'GH' }])
    expect(factAlerts(inState('departed'), lagos, moved, NOW)).toMatchObject([{ code: 'AL-36', reasons: ['another-destination'] }]);
  for (const before of [{}, { destinationCountry: 'NG' }, { destinationCountry: 'unknown' }, lagos])
    expect(factAlerts(inState('departed-outside'), before, lagos, NOW)).toEqual([]);
});

test('adding a person after a cleared departure raises AL-16, unless they were born since', () => {
  const departure = { departureId: 'd', outside: false, departedAt: NOW, scheduledArrivalAt: null, recordedAt: NOW };
  for (const born of [undefined, '1990', NOW.toISOString().slice(0, 10)])
    expect(joinedAfterDepartureAlerts(readyCase({ departure }), [born], NOW)).toMatchObject([{ code: 'AL-16' }]);
  expect(joinedAfterDepartureAlerts(readyCase({ departure }), ['2099-01-01'], NOW)).toEqual([]);
  expect(joinedAfterDepartureAlerts(readyCase({ departure }), [], NOW)).toEqual([]);
  expect(joinedAfterDepartureAlerts(readyCase(), ['1990'], NOW)).toEqual([]);
});
