import type { NeededService, SupportNeed } from '../../catalogue/need/support-need.js';
import { needFromNow, newlyNeeded, servicesAbroad } from './remaining-need.js';

const ofSomebodyRemovedOn = (leftOn: string | null) =>
  ({ services: [], window: { earliest: '2027-03-01', latest: '2027-03-14' }, leftOn }) as unknown as SupportNeed;

const revised = (need: SupportNeed, required: NeededService[], lasting: NeededService[], today: string): SupportNeed => ({
  ...need,
  services: servicesAbroad(required, lasting, { need, confirmations: [] }, today),
});

test.each([
  ['SV-03', '2027-03-01', true],
  ['SV-03', null, false],
  ['SV-26', '2027-03-01', false],
] as const)('%s, which only a lapsed paper or answer requires, of somebody removed on %s is sought: %s', (code, leftOn, isSought) => {
  const need = revised(ofSomebodyRemovedOn(leftOn), [{ code, reasons: [] }], [], '2027-03-02');
  for (const today of ['2027-03-02', '2027-03-20']) expect(needFromNow(need, today, () => 30).services).toHaveLength(isSought ? 1 : 0);
});

test('somebody who was removed and becomes homeless newly needs a bed, though a lapsed paper had required one before', () => {
  const bed: NeededService[] = [{ code: 'SV-03', reasons: [] }];
  const lapsed = revised(ofSomebodyRemovedOn('2027-03-01'), bed, [], '2027-06-10');
  const homeless = revised(lapsed, bed, bed, '2027-06-30');
  expect(newlyNeeded(lapsed, homeless)).toEqual(['SV-03']);
  expect(needFromNow(homeless, '2027-06-30', () => 30).services).toHaveLength(1);
});

test('who is removed within a window that no promise can cover needs support from that day', () => {
  const need = { ...ofSomebodyRemovedOn('2027-04-10'), window: { earliest: '2027-04-01', latest: '2027-05-31' } };
  expect(needFromNow(need, '2027-04-10', () => 30).window).toEqual({ earliest: '2027-04-10', latest: '2027-04-10' });
});
