import { planRotation } from './key-rotation.js';
import type { DatedKey } from './key-rotation.js';

const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const rule = { everyMs: 90 * DAY, aheadMs: HOUR, afterMs: 2 * HOUR };
const at = (ms: number): Date => new Date(Date.UTC(2027, 0, 1) + ms);
const key = (keyId: string, from: number): DatedKey => ({ keyId, createdAt: at(from - HOUR), signsFrom: at(from) });

test('the first key signs at once', () => {
  expect(planRotation([], rule, at(0))).toEqual({ next: at(0), over: [], shown: [] });
});

test('a new key is published before it signs, and the old one stays published until its tokens have expired', () => {
  const old = key('old', 0);
  expect(planRotation([old], rule, at(90 * DAY - 1))).toEqual({ over: [], shown: ['old'] });
  expect(planRotation([old], rule, at(90 * DAY))).toEqual({ next: at(90 * DAY + HOUR), over: [], shown: ['old'] });
  const both = [old, key('new', 90 * DAY + HOUR)];
  expect(planRotation(both, rule, at(90 * DAY + HOUR - 1))).toEqual({ over: [], shown: ['old', 'new'] });
  expect(planRotation(both, rule, at(90 * DAY + HOUR))).toEqual({ over: [], shown: ['new', 'old'] });
  expect(planRotation(both, rule, at(90 * DAY + 3 * HOUR))).toEqual({ over: ['old'], shown: ['new'] });
});
