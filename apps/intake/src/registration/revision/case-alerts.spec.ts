import type { ReturnState } from '@safeguard/contracts';
import { NOW, readyCase } from '../../../test/standing.js';
import { factAlerts, joinedAfterDeparture } from './case-alerts.js';

const inState = (state: ReturnState) => readyCase({ stored: { ...readyCase().stored, state } });

test('what bars a return calls people at once while the person is on the way, and only then, and only when it is new', () => {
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

test('so does whatever else speaks against a cleared return anew; of a removal, filling in the file calls nobody', () => {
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

test('so does her no to the return at the gate, and not her no to visits', () => {
  expect(factAlerts(inState('departed'), {}, { consentStatus: 'withdrawn' }, NOW)).toMatchObject([{ code: 'AL-36' }, { code: 'AL-15' }]);
  expect(factAlerts(inState('departed'), {}, { monitoringChoice: 'declined' }, NOW)).toEqual([]);
});

test('so does another destination on the way, and not the first that becomes known', () => {
  const lagos = { destinationCountry: 'NG', destinationRegion: 'NG-LA' };
  for (const moved of [{ ...lagos, destinationRegion: 'NG-ED' }, { destinationCountry: 'NG' }, { destinationCountry: 'GH' }])
    expect(factAlerts(inState('departed'), lagos, moved, NOW)).toMatchObject([{ code: 'AL-36', reasons: ['another-destination'] }]);
  for (const before of [{}, { destinationCountry: 'NG' }, { destinationCountry: 'unknown' }, lagos])
    expect(factAlerts(inState('departed-outside'), before, lagos, NOW)).toEqual([]);
});

test('who is put on a return after its cleared departure is an alarm, and a child that was born since is none', () => {
  const departure = { departureId: 'd', outside: false, departedAt: NOW, scheduledArrivalAt: null, recordedAt: NOW };
  for (const born of [undefined, '1990', NOW.toISOString().slice(0, 10)])
    expect(joinedAfterDeparture(readyCase({ departure }), [born], NOW)).toMatchObject([{ code: 'AL-16' }]);
  expect(joinedAfterDeparture(readyCase({ departure }), ['2099-01-01'], NOW)).toEqual([]);
  expect(joinedAfterDeparture(readyCase({ departure }), [], NOW)).toEqual([]);
  expect(joinedAfterDeparture(readyCase(), ['1990'], NOW)).toEqual([]);
});
