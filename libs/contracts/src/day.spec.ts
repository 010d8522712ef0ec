import { isDay } from './index.js';

test('accepts exactly the real days of three centuries', () => {
  for (let year = 1900; year < 2200; year += 1) {
    for (let month = 1; month <= 12; month += 1) {
      const last = new Date(Date.UTC(year, month, 0)).getUTCDate();
      for (let day = 1; day <= 31; day += 1) {
        const text = `${String(year)}-${String(month).padStart(2, '0')}-${String(day).padStart(2, '0')}`;
        if (isDay(text) !== day <= last) throw new Error(text);
      }
    }
  }
});

test.each([
  '',
  '2026-02-30',
  '2026-00-10',
  '2026-13-01',
  '2026-1-1',
  '1899-12-31',
  '2200-01-01',
  '2026-03-01T00:00:00Z',
  ' 2026-03-01',
  null,
  20260301,
  undefined,
])('%p is not a day', (value) => {
  expect(isDay(value)).toBe(false);
});
