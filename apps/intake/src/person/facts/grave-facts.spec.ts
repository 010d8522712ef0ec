import { GRAVE_FACTS, graveEntries, graveFactsGone } from './grave-facts.js';
import { isWarning, paperFor } from './risk-indicators.js';

test.each(Object.entries(GRAVE_FACTS))('%s is a warning that some paper can answer', (name, values) => {
  expect(values.filter((value) => !isWarning({ name, companion: null, value }))).toEqual([]);
  expect(paperFor(name)).toMatch(/^EV-/);
});

const said = (name: string, value: string, companion: string | null = null) => ({ name, value, companion });

test('each person’s own value counts', () => {
  const before = ['a', 'b'].map((child) => said('travelFitness', 'unfit', child));
  expect(graveFactsGone(before, [before[0]!, said('travelFitness', 'fit', 'b')])).toEqual([before[1]]);
});

test.each([
  ['with-parent', 1],
  ['separated', 0],
])('a child on its own that is called %s loses %i', (value, lost) => {
  expect(graveFactsGone([said('childSituation', 'unaccompanied')], [said('childSituation', value)])).toHaveLength(lost);
});

test('a transfer takes the asylum claim off, and one that is only repeated nothing', () => {
  const [claim, transfer] = [said('asylumStatus', 'pending'), said('responsibleStateTransfer', 'yes')];
  expect([graveFactsGone([claim], [transfer]), graveFactsGone([claim, transfer], [transfer])]).toEqual([[claim], []]);
});

test('protection goes where it is called a claim that another State takes over', () => {
  const [held, claim] = [said('asylumStatus', 'protected'), said('asylumStatus', 'pending')];
  const transfer = said('responsibleStateTransfer', 'yes');
  expect([graveFactsGone([held], [claim, transfer]), graveFactsGone([held, transfer], [claim])]).toEqual([[held], [held]]);
  expect([graveFactsGone([held], [claim]), graveFactsGone([held], [held, transfer])]).toEqual([[], []]);
  expect(graveFactsGone([held, transfer], [claim, { ...transfer, value: 'no' }])).toEqual([]);
});

test.each([
  ['rita', '2026-03-01'],
  ['olga', null],
])('an entry of %s that Rita brings up to date is hers since %s', (by, ownSince) => {
  const first = {
    ...said('asylumStatus', 'wishes-to-claim'),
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
