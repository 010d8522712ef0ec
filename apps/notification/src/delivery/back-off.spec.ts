import { OF_NO_CASE } from '../text/notice.js';
import { nextAttempt } from './back-off.js';

test.each([
  ['critical', 72],
  ['warning', 65],
] as const)('a %s mail is tried for %i hours, and for as long as its host is away', (severity, hours) => {
  const content = { ...OF_NO_CASE, kind: 'raised', code: 'AL-02', severity } as const;
  const mail = { channel: 'email', content, createdAt: new Date(0), unanswered: 0, failing: true } as const;
  let last = mail.createdAt;
  for (let attempts = 1; attempts < 1_000; attempts += 1) last = nextAttempt({ ...mail, attempts }, { of: 'message' }, last) ?? last;
  expect(Math.floor(last.getTime() / 3_600_000)).toBe(hours);
  expect(nextAttempt({ ...mail, attempts: 1_000 }, { of: 'host' }, last)).not.toBeNull();
  expect(nextAttempt({ ...mail, attempts: 1_000, failing: false }, { of: 'host' }, last)).toBeNull();
});
