import { suspensionRefusals } from './suspension-refusal.js';
import type { RequestedOrder } from './suspension-refusal.js';

const SENIOR = { role: 'senior-officer', organisation: 'authority-north' } as const;
const MONITOR = { role: 'monitor', organisation: 'monitor-rapporteur' } as const;
const rules = (order: RequestedOrder, by: typeof SENIOR | typeof MONITOR): string[] =>
  suspensionRefusals(order, by).map(({ pointer, rule }) => `${pointer} ${rule}`);

test.each<[string, RequestedOrder, typeof SENIOR | typeof MONITOR, string[]]>([
  ['the own authority, everywhere', { source: 'authority' }, SENIOR, []],
  ['the own authority by name, to one country', { source: 'authority', organisation: 'authority-north', country: 'NG' }, SENIOR, []],
  ['another authority', { source: 'authority', organisation: 'authority-south' }, SENIOR, ['#/organisation own-authority']],
  ['a monitor’s order by an officer', { source: 'monitor' }, SENIOR, ['#/source own-order']],
  ['a court’s order with its document', { source: 'court', document: 'C 12/26' }, SENIOR, []],
  ['a court’s order without', { source: 'court' }, SENIOR, ['#/document document-required']],
  ['any authority', { source: 'monitor', organisation: 'authority-south' }, MONITOR, []],
  ['any destination', { source: 'monitor', country: 'NG' }, MONITOR, []],
  ['everything everywhere', { source: 'monitor' }, MONITOR, ['#/country target-required']],
  ['an authority’s order by a monitor', { source: 'authority', country: 'NG' }, MONITOR, ['#/source own-order']],
])('%s', (_, order, by, refused) => {
  expect(rules(order, by)).toEqual(refused);
});
