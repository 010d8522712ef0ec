import { regionsOf } from './regions.js';

test('Kosovo and its districts are not offered as regions of Serbia', () => {
  const offered = regionsOf('RS').map(({ value }) => value);
  expect(offered).toContain('RS-VO');
  expect(offered.filter((code) => /^RS-(KM|2[5-9])$/.test(code))).toEqual([]);
});
