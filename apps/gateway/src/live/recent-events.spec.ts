import { RecentEvents } from './recent-events.js';
import type { LiveEvent } from './recent-events.js';

const event = (frame: string): LiveEvent => ({ isVisibleTo: () => true, frame });
const frames = (events: readonly LiveEvent[] | null) => events?.map(({ frame }) => frame) ?? null;

test('a reconnecting client gets the events after its last event and shortly before it, but never that event itself', () => {
  let now = 0;
  const recent = new RecentEvents(() => now);
  for (const [at, id] of [
    [0, 'a'],
    [9_000, 'b'],
    [10_000, 'c'],
    [11_000, 'd'],
  ] as const) {
    now = at;
    recent.add(id, event(id));
  }
  expect(frames(recent.since('c'))).toEqual(['b', 'd']);
  expect(frames(recent.since('d'))).toEqual(['b', 'c']);
  expect(frames(recent.since('x'))).toBeNull();
});

test('returns null outside the window and after an interruption, instead of an empty list', () => {
  let now = 0;
  const recent = new RecentEvents(() => now);
  recent.add('a', event('a'));
  now = 119_000;
  expect(frames(recent.since('a'))).toEqual([]);
  now = 121_000;
  expect(recent.since('a')).toBeNull();
  recent.add('b', event('b'));
  recent.clear();
  expect(recent.since('b')).toBeNull();
});

test('the buffer of recent events has a bounded size, however many events arrive', () => {
  const recent = new RecentEvents(() => 0);
  for (let index = 0; index < 50_000; index += 1) recent.add(String(index), event(''));
  expect(recent.since('49999')?.length).toBeLessThan(11_001);
  expect(recent.since('30000')).toBeNull();
});
