import { readFileSync } from 'node:fs';
import { Parser } from '@asyncapi/parser';
import { asyncApiText, CONSUMERS, EVENTS, LIVE_EVENTS, QUESTIONS } from './index.js';

test('docs/asyncapi.json matches the message classes; regenerate it with `npm run asyncapi`', () => {
  expect(readFileSync(new URL('../../../docs/asyncapi.json', import.meta.url), 'utf8')).toBe(asyncApiText());
});

test('the document is valid AsyncAPI 3 and lists every message, sender and receiver', async () => {
  const { document, diagnostics } = await new Parser().parse(asyncApiText());
  expect(diagnostics.filter(({ severity }) => String(severity) === '0')).toEqual([]);
  expect(document?.version()).toBe('3.0.0');
  const messages = document?.components().messages().all() ?? [];
  expect(messages).toHaveLength(EVENTS.length + QUESTIONS.length + new Set(QUESTIONS.map(({ answer }) => answer)).size);
  const operations = document?.operations().all() ?? [];
  expect(operations).toHaveLength(EVENTS.length + Object.values(CONSUMERS).flat().length + QUESTIONS.length);
});

test('every event except live hints has a consumer, so that a mandatory message always finds a queue', () => {
  const consumed = new Set(Object.values(CONSUMERS).flat());
  const unconsumed = EVENTS.map(({ message }) => message).filter((message) => !consumed.has(message) && !LIVE_EVENTS.includes(message));
  expect(unconsumed).toEqual([]);
});
