import { ALERT_CODES, vocabularyLabelsIn } from '@safeguard/contracts';
import { LANGUAGES } from '@safeguard/pages';
import { CATALOGUES } from './catalogues.js';
import { mailText } from './mail-text.js';
import { formatLocalTime } from './notice-lines.js';
import { CONFIDENTIAL_ALERTS } from './notice.js';
import type { Notice } from './notice.js';
import { smsText } from './sms-text.js';

const notice: Notice = {
  kind: 'escalated',
  code: 'AL-08',
  severity: 'critical',
  alertId: 'a-1',
  caseRef: 'c-1',
  country: 'MD',
  state: 'suspended',
  dueAt: '2027-03-05T12:00:00.000Z',
  count: 1,
};
const links = { application: 'https://safeguard.example.org', unsubscribe: 'https://safeguard.example.org/api/unsubscribe/x' };

test.each(LANGUAGES)("%s: plain text and HTML both contain every detail, in the language's writing direction", (language) => {
  const { subject, text, html } = mailText(notice, { language, timeZone: 'Europe/Chisinau' }, links);
  const { escalated, caseReference, states, severity, unsubscribe } = CATALOGUES[language];
  expect(subject).toBe(`[safeguard] ${escalated}: AL-08 – ${vocabularyLabelsIn(language).get('alert.AL-08')}`);
  for (const part of [caseReference, states.suspended, severity.critical, unsubscribe, 'c-1', 'MD', '2027-03-05 14:00 Europe/Chisinau']) {
    expect(text).toContain(part);
    expect(html).toContain(part);
  }
  expect(text.split('\n').every((line) => line.length < 200)).toBe(true);
  expect(html).toContain(`<html lang="${language}" dir="${language === 'ar' ? 'rtl' : 'ltr'}">`);
});

test.each(LANGUAGES)('%s: every alert and event says in words what happened, and its subject names no case or country', (language) => {
  for (const code of [...ALERT_CODES.filter((each) => !CONFIDENTIAL_ALERTS.includes(each)), ...Object.keys(CATALOGUES.en.events)]) {
    const { subject, text, html } = mailText(
      { ...notice, kind: code.startsWith('AL-') ? 'raised' : 'event', code },
      { language, timeZone: 'UTC' },
      links,
    );
    const [words = ''] = text.split('\n');
    expect(words).not.toContain(code);
    expect(subject).toBe(`[safeguard] ${code} – ${words}`);
    expect(html).toContain(`>${words.replaceAll("'", '&#39;')}</h1>`);
  }
});

test.each(LANGUAGES)('%s: a complaint or urgent request is announced without its code, title or case', (language) => {
  const reading = { language, timeZone: 'UTC' };
  const [urgent, complaint] = ['AL-59', 'AL-60'].map((code) => {
    const content = { ...notice, code };
    const digest = { kind: 'digest', total: 1, items: [content] } as const;
    return JSON.stringify([
      mailText(content, reading, links),
      mailText(digest, reading, links),
      smsText(content, reading, links.application),
    ]);
  });
  expect(urgent).toBe(complaint);
  expect(urgent).toContain(CATALOGUES[language].waiting);
  expect(urgent).not.toMatch(/AL-|c-1|MD/);
});

test('in Arabic codes are isolated from the direction of the sentence', () => {
  const { text } = mailText(notice, { language: 'ar', timeZone: 'UTC' }, links);
  expect(text).toContain('\u2068c-1\u2069');
});

test('a digest is bounded and says how much more there is', () => {
  const digest = { kind: 'digest', total: 214, items: Array.from({ length: 20 }, () => notice) } as const;
  const { subject, text } = mailText(digest, { language: 'en', timeZone: 'UTC' }, links);
  expect(subject).toBe('[safeguard] 214 notices');
  expect(text).toContain('194 more are in the application.');
});

test('escapes text that looks like markup', () => {
  const { html } = mailText({ ...notice, state: '<script>' }, { language: 'en', timeZone: 'UTC' }, links);
  expect(html).toContain('&lt;script&gt;');
});

test.each(LANGUAGES)('%s: a text message names no case, no country, no state', (language) => {
  const text = smsText(notice, { language, timeZone: 'UTC' }, links.application);
  expect(text).toContain('AL-08');
  expect(text).not.toMatch(/c-1|a-1|MD/);
  expect(text).not.toContain(CATALOGUES[language].states.suspended);
  expect(text.length).toBeLessThan(160);
});

test.each([
  ['test', /^This is a test/],
  ['away-soon', /within a week.* https:/],
  ['away', /five weeks.* https:/],
  ['removed', /Another user has ended.* https:/],
] as const)('a text message of the kind %s explains itself and names no case', (kind, words) => {
  const text = smsText({ ...notice, kind }, { language: 'en', timeZone: 'UTC' }, links.application);
  expect(text).toMatch(words);
  expect(text).not.toMatch(/c-1|a-1|MD|AL-08/);
});

test("formats a time in the reader's time zone, also around midnight", () => {
  expect(formatLocalTime('2027-07-01T22:30:00Z', 'Europe/Berlin')).toBe('2027-07-02 00:30 Europe/Berlin');
  expect(formatLocalTime('2027-01-01T00:00:00Z', 'UTC')).toBe('2027-01-01 00:00 UTC');
});
