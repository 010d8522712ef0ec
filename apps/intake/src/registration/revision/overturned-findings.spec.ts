import type { CodedPerson, EvidenceRecord } from '@safeguard/contracts';
import { overturned } from './overturned-findings.js';

const persons = [
  { personRef: 'mother', role: 'principal' },
  { personRef: 'child', role: 'accompanying' },
] as CodedPerson[];

const paper = (validFrom: string, more: Partial<EvidenceRecord> = {}): EvidenceRecord => ({
  ...{ kind: 'EV-17', outcome: 'favourable', basis: 'shown', issuerRole: 'physician', validFrom, validUntil: null },
  ...more,
});
const finding = (more: Partial<EvidenceRecord> = {}): EvidenceRecord => paper('2027-03-10', { outcome: 'adverse', ...more });
const LATER = '2027-03-11';

function byFiling(onFile: readonly EvidenceRecord[], ...added: EvidenceRecord[]): string[] {
  const before = { facts: {}, evidence: onFile, persons, excludedPlaces: [] };
  return overturned({ before, after: { ...before, evidence: [...onFile, ...added] }, retracted: [], unsaid: [], dropped: [] });
}

test.each([
  ['a paper of the same day', finding(), paper('2027-03-10')],
  ['somebody’s word', finding(), paper(LATER, { basis: 'stated' })],
  ['a paper of another kind', finding(), paper(LATER, { kind: 'EV-16' })],
  ['a paper about somebody else', finding({ persons: ['child'] }), paper(LATER, { persons: ['mother'] })],
  ['a further finding', finding(), finding({ validFrom: LATER })],
])('%s overturns no finding', (_, against, filed) => {
  expect(byFiling([against], filed)).toEqual([]);
});

test('a finding is overturned for each person anew', () => {
  const hers = paper(LATER, { persons: ['mother'] });
  expect(byFiling([finding()], hers)).toEqual(['finding-answered', 'EV-17']);
  expect(byFiling([finding(), hers], paper(LATER, { persons: ['child'] }))).toEqual(['finding-answered', 'EV-17']);
});

test('a senior note on another safeguard does not use up the alert for the one that the finding named', () => {
  const note = (code: string): EvidenceRecord => paper(LATER, { kind: 'EV-34', safeguards: [code] });
  const onFile = [finding({ kind: 'EV-34', safeguards: ['SG-10'] }), note('SG-15')];
  expect(byFiling(onFile, note('SG-10'))).toEqual(['finding-answered', 'EV-34']);
  expect(byFiling(onFile, note('SG-46'))).toEqual([]);
});

test('a finding that comes late is outweighed at once by a paper on file, which whoever brings it may not know', () => {
  expect(byFiling([paper(LATER)], finding())).toEqual(['finding-answered', 'EV-17']);
});

test('a favourable paper that is taken back overturns nothing', () => {
  const file = { facts: {}, evidence: [], persons, excludedPlaces: [] };
  expect(overturned({ before: file, after: file, retracted: [paper(LATER)], unsaid: [], dropped: [] })).toEqual([]);
});

test('a second finding of the same kind and day is overturned for itself', () => {
  expect(byFiling([finding(), paper(LATER)], finding())).toEqual(['finding-answered', 'EV-17']);
});

const plain = { facts: {}, evidence: [], persons, excludedPlaces: [] };
const byChanging = (before: object, after: object): string[] =>
  overturned({ before: { ...plain, ...before }, after: { ...plain, ...after }, retracted: [], unsaid: [], dropped: [] });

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

test('a companion who is taken off overturns what was said against her journey, if anything was', () => {
  const [mother, child] = persons;
  const without = (travelFitness: string): string[] =>
    byChanging({ persons: [mother, { ...child, travelFitness }] }, { persons: [mother] });
  expect([without('unfit'), without('fit')]).toEqual([['person-taken-off', 'EV-17'], []]);
});
