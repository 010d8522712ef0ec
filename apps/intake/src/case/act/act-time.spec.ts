import { actTimeRefusal } from './act-time.js';

const now = new Date('2026-03-02T10:00:00Z');
const rule = (at: string, notBefore?: string): string | undefined =>
  actTimeRefusal(new Date(at), now, notBefore === undefined ? undefined : { at: new Date(notBefore), what: 'the approval' })?.rule;

test.each([
  ['2026-03-02T10:00:00Z', undefined],
  ['2026-03-02T10:01:59Z', undefined],
  ['2026-03-02T10:02:01Z', 'act-time-future'],
  ['2027-01-01T00:00:00Z', 'act-time-future'],
  ['1999-12-31T23:59:59Z', 'act-time-absurd'],
  ['not a date', 'act-time-absurd'],
] as const)('an action at %s is refused as %s', (at, expected) => {
  expect(rule(at)).toBe(expected);
});

test('an action cannot precede the event that it concerns', () => {
  expect(rule('2026-03-01T09:00:00Z', '2026-03-01T12:00:00Z')).toBe('act-time-too-early');
  expect(rule('2026-03-01T12:00:00Z', '2026-03-01T12:00:00Z')).toBeUndefined();
});
