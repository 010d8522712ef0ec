import type { NeededService, SupportNeed } from '../../catalogue/need/support-need.js';
import { needFromNow, newlyNeeded, servicesAbroad } from './remaining-need.js';

const needOfPersonRemovedOn = (leftOn: string | null) =>
  ({ services: [], window: { earliest: '2027-03-01', latest: '2027-03-14' }, leftOn }) as unknown as SupportNeed;

const revised = (need: SupportNeed, required: NeededService[], lasting: NeededService[], today: string): SupportNeed => ({
  ...need,
  services: servicesAbroad(required, lasting, { need, confirmations: [] }, today),
});

test.each([
  ['SV-03', '2027-03-01', true],
  ['SV-03', null, false],
  ['SV-26', '2027-03-01', false],
] as const)('%s, required only by expired evidence or answers, is sought for a person removed on %s: %s', (code, leftOn, isSought) => {
  const need = revised(needOfPersonRemovedOn(leftOn), [{ code, reasons: [] }], [], '2027-03-02');
  for (const today of ['2027-03-02', '2027-03-20']) expect(needFromNow(need, today, () => 30).services).toHaveLength(isSought ? 1 : 0);
});

test('a removed person who becomes homeless newly needs a bed, even if expired evidence already required a bed', () => {
  const bed: NeededService[] = [{ code: 'SV-03', reasons: [] }];
  const lapsed = revised(needOfPersonRemovedOn('2027-03-01'), bed, [], '2027-06-10');
  const homeless = revised(lapsed, bed, bed, '2027-06-30');
  expect(newlyNeeded(lapsed, homeless)).toEqual(['SV-03']);
  expect(needFromNow(homeless, '2027-06-30', () => 30).services).toHaveLength(1);
});

test('a person removed within a window that no confirmation can cover needs support from that day', () => {
  const need = { ...needOfPersonRemovedOn('2027-04-10'), window: { earliest: '2027-04-01', latest: '2027-05-31' } };
  expect(needFromNow(need, '2027-04-10', () => 30).window).toEqual({ earliest: '2027-04-10', latest: '2027-04-10' });
});
