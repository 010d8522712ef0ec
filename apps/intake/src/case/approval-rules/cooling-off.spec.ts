import type { CaseSnapshot } from '../state/case-snapshot.js';
import { coolingOffObstacles, missingConsentObstacles } from './cooling-off.js';

const returnOf = (ownWish: boolean) => ({ current: { ownWish } }) as unknown as Pick<CaseSnapshot, 'current'>;
const withdrawn = new Date('2026-03-02T10:00:00Z');

test('a forced return waits thirty days after consent is withdrawn, but a voluntary return does not (T-09)', () => {
  const at = (instant: string, ownWish: boolean) => coolingOffObstacles(returnOf(ownWish), withdrawn, new Date(instant)).length;
  expect(at('2026-04-01T09:59:59Z', false)).toBe(1);
  expect(at('2026-04-01T10:00:00Z', false)).toBe(0);
  expect(at('2026-03-03T10:00:00Z', true)).toBe(0);
  expect(coolingOffObstacles(returnOf(false), null, withdrawn)).toEqual([]);
  expect(coolingOffObstacles({ current: null }, withdrawn, withdrawn)).toHaveLength(1);
});

test('a voluntary return needs the consent of every traveller, but a forced return needs none (SG-23)', () => {
  const missing = (ownWish: boolean, isMissing: boolean) => missingConsentObstacles(returnOf(ownWish), isMissing);
  expect(missing(true, true)).toEqual([{ guard: 'G-04', about: ['SG-23', 'consent-anew'] }]);
  expect([missing(true, false), missing(false, true)]).toEqual([[], []]);
});
