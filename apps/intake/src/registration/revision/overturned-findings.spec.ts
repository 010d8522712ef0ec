import type { CodedPerson, EvidenceRecord } from '@safeguard/contracts';
import { overturnReasons } from './overturned-findings.js';

const persons = [
  { personRef: 'mother', role: 'principal' },
  { personRef: 'child', role: 'accompanying' },
] as CodedPerson[];

const evidenceRecord = (validFrom: string, more: Partial<EvidenceRecord> = {}): EvidenceRecord => ({
  ...{ kind: 'EV-17', outcome: 'favourable', basis: 'shown', issuerRole: 'physician', validFrom, validUntil: null },
  ...more,
});
const finding = (more: Partial<EvidenceRecord> = {}): EvidenceRecord => evidenceRecord('2027-03-10', { outcome: 'adverse', ...more });
const LATER = '2027-03-11';

function byFiling(onFile: readonly EvidenceRecord[], ...added: EvidenceRecord[]): string[] {
  const before = { facts: {}, evidence: onFile, persons, excludedPlaces: [] };
  return overturnReasons({ before, after: { ...before, evidence: [...onFile, ...added] }, retracted: [], unsaid: [], dropped: [] });
}

test.each([
  ['an evidence record of the same day', finding(), evidenceRecord('2027-03-10')],
  ['a statement without a document', finding(), evidenceRecord(LATER, { basis: 'stated' })],
  ['an evidence record of another kind', finding(), evidenceRecord(LATER, { kind: 'EV-16' })],
  ['an evidence record about another person', finding({ persons: ['child'] }), evidenceRecord(LATER, { persons: ['mother'] })],
  ['a further finding', finding(), finding({ validFrom: LATER })],
])('%s overturns no finding', (_, against, filed) => {
  expect(byFiling([against], filed)).toEqual([]);
});

test('a finding is overturned separately for each person', () => {
  const mothersRecord = evidenceRecord(LATER, { persons: ['mother'] });
  expect(byFiling([finding()], mothersRecord)).toEqual(['finding-answered', 'EV-17']);
  expect(byFiling([finding(), mothersRecord], evidenceRecord(LATER, { persons: ['child'] }))).toEqual(['finding-answered', 'EV-17']);
});

test('a senior note on another safeguard does not suppress the alert for the safeguard that the finding named', () => {
  const note = (code: string): EvidenceRecord => evidenceRecord(LATER, { kind: 'EV-34', safeguards: [code] });
  const onFile = [finding({ kind: 'EV-34', safeguards: ['SG-10'] }), note('SG-15')];
  expect(byFiling(onFile, note('SG-10'))).toEqual(['finding-answered', 'EV-34']);
  expect(byFiling(onFile, note('SG-46'))).toEqual([]);
});

test('a finding filed late counts as overturned at once if newer evidence is already on file', () => {
  expect(byFiling([evidenceRecord(LATER)], finding())).toEqual(['finding-answered', 'EV-17']);
});

test('retracting favourable evidence overturns nothing', () => {
  const file = { facts: {}, evidence: [], persons, excludedPlaces: [] };
  expect(overturnReasons({ before: file, after: file, retracted: [evidenceRecord(LATER)], unsaid: [], dropped: [] })).toEqual([]);
});

test('a second finding of the same kind and day is overturned separately', () => {
  expect(byFiling([finding(), evidenceRecord(LATER)], finding())).toEqual(['finding-answered', 'EV-17']);
});

const plain = { facts: {}, evidence: [], persons, excludedPlaces: [] };
const byChanging = (before: object, after: object): string[] =>
  overturnReasons({ before: { ...plain, ...before }, after: { ...plain, ...after }, retracted: [], unsaid: [], dropped: [] });

test.each([
  [{ returnBasis: 'forced', interimMeasure: 'yes' }, { returnBasis: 'voluntary', interimMeasure: 'yes' }, ['made-voluntary', 'EV-10']],
  [{ returnBasis: 'forced', interimMeasure: 'no' }, { returnBasis: 'voluntary', interimMeasure: 'no' }, []],
  [{ returnBasis: 'assisted-voluntary', interimMeasure: 'yes' }, { returnBasis: 'voluntary', interimMeasure: 'yes' }, []],
  [{ returnBasis: 'forced', identificationChallenge: 'court-pending' }, { returnBasis: 'voluntary' }, ['made-voluntary', 'EV-07']],
  [{ returnBasis: 'forced', reflectionStatus: 'running' }, { returnBasis: 'voluntary' }, ['made-voluntary', 'EV-08']],
  [{ exposedGroup: 'yes' }, { exposedGroup: 'not-disclosed' }, ['disclosure-removed', 'EV-24']],
])('from %j to %j overturns %j', (before, after, reasons) => {
  expect(byChanging({ facts: before }, { facts: after })).toEqual(reasons);
});

test('removing a companion overturns any risk indicator on their journey', () => {
  const [mother, child] = persons;
  const without = (travelFitness: string): string[] =>
    byChanging({ persons: [mother, { ...child, travelFitness }] }, { persons: [mother] });
  expect([without('unfit'), without('fit')]).toEqual([['person-taken-off', 'EV-17'], []]);
});
