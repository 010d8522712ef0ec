import { NO_CASE_FIELDS } from '../text/notice.js';
import { isPresumedUndelivered, nextAttempt } from './back-off.js';

test.each([
  ['critical', 72],
  ['warning', 65],
] as const)('a %s mail is retried for %i hours, and for a week while its host is unavailable', (severity, hours) => {
  const content = { ...NO_CASE_FIELDS, kind: 'raised', code: 'AL-02', severity } as const;
  const mail = { channel: 'email', content, createdAt: new Date(0), unanswered: 0, failing: true } as const;
  let last = mail.createdAt;
  for (let attempts = 1; attempts < 1_000; attempts += 1) last = nextAttempt({ ...mail, attempts }, { of: 'message' }, last) ?? last;
  expect(Math.floor(last.getTime() / 3_600_000)).toBe(hours);
  expect(nextAttempt({ ...mail, attempts: 1_000 }, { of: 'host' }, last)).not.toBeNull();
  expect(nextAttempt({ ...mail, attempts: 1_000 }, { of: 'host' }, new Date(7 * 86_400_000))).toBeNull();
  expect(nextAttempt({ ...mail, attempts: 1_000, failing: false }, { of: 'host' }, last)).toBeNull();
});

test.each([
  ['AL-17', 'high', true],
  ['AL-09', 'warning', false],
  ['AL-28', 'high', false],
] as const)('an hour of host outage escalates %s (%s) before its deadline: %s', (code, severity, expected) => {
  const content = { ...NO_CASE_FIELDS, kind: 'raised', code, severity } as const;
  const mail = { channel: 'email', content, createdAt: new Date(0), attempts: 5, unanswered: 0, failing: true } as const;
  expect(isPresumedUndelivered(mail, { of: 'host' }, new Date(3_600_000))).toBe(expected);
});
