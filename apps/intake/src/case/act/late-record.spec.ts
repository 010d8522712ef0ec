import { needsDocument } from './late-record.js';

test('an action backdated by more than a day needs a document (T-08, G-11)', () => {
  const now = new Date('2026-03-04T12:00:00Z');
  expect(needsDocument(new Date('2026-03-03T12:00:00Z'), now, null)).toBe(false);
  expect(needsDocument(new Date('2026-03-03T11:59:00Z'), now, null)).toBe(true);
  expect(needsDocument(new Date('2026-03-03T11:59:00Z'), now, ' ')).toBe(true);
  expect(needsDocument(new Date('2026-02-01T00:00:00Z'), now, 'register 7')).toBe(false);
});
