import { GRAVE_FACTS, graveEntries, removedGraveFacts } from './grave-facts.js';
import { isRiskIndicator, evidenceKindFor } from './risk-indicators.js';

test.each(Object.entries(GRAVE_FACTS))('%s is a risk indicator that some kind of evidence can answer', (name, values) => {
  expect(values.filter((value) => !isRiskIndicator({ name, companion: null, value }))).toEqual([]);
  expect(evidenceKindFor(name)).toMatch(/^EV-/);
});

const statement = (name: string, value: string, companion: string | null = null) => ({ name, value, companion });

test('a grave fact counts as removed for one person even if another person still has it', () => {
  const before = ['a', 'b'].map((child) => statement('travelFitness', 'unfit', child));
  expect(removedGraveFacts(before, [before[0]!, statement('travelFitness', 'fit', 'b')])).toEqual([before[1]]);
});

test.each([
  ['with-parent', 1],
  ['separated', 0],
])('changing an unaccompanied child to %s removes %i grave facts', (value, lost) => {
  expect(removedGraveFacts([statement('childSituation', 'unaccompanied')], [statement('childSituation', value)])).toHaveLength(lost);
});

test('a newly stated transfer removes the asylum claim, and a repeated transfer removes nothing', () => {
  const [claim, transfer] = [statement('asylumStatus', 'pending'), statement('responsibleStateTransfer', 'yes')];
  expect([removedGraveFacts([claim], [transfer]), removedGraveFacts([claim, transfer], [transfer])]).toEqual([[claim], []]);
});

test('protection is removed if it is restated as a claim that another State takes over', () => {
  const [held, claim] = [statement('asylumStatus', 'protected'), statement('asylumStatus', 'pending')];
  const transfer = statement('responsibleStateTransfer', 'yes');
  expect([removedGraveFacts([held], [claim, transfer]), removedGraveFacts([held, transfer], [claim])]).toEqual([[held], [held]]);
  expect([removedGraveFacts([held], [claim]), removedGraveFacts([held], [held, transfer])]).toEqual([[], []]);
  expect(removedGraveFacts([held, transfer], [claim, { ...transfer, value: 'no' }])).toEqual([]);
});

test.each([
  ['rita', '2026-03-01'],
  ['olga', null],
])('an entry by %s that Rita updates counts as her own since %s', (by, ownSince) => {
  const first = {
    ...statement('asylumStatus', 'wishes-to-claim'),
    was: 'none',
    by,
    saidOn: '2026-03-01',
    overrules: false,
    among: [],
    filedSince: [],
  };
  const second = { ...first, value: 'pending', was: first.value, by: 'rita', saidOn: '2026-03-05' };
  expect(graveEntries([second, first])).toEqual([{ ...second, ownSince }]);
});
