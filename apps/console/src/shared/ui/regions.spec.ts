import { districtsOf, regionsOf } from './regions.js';

test('Kosovo and its districts are not offered as regions of Serbia', () => {
  const offered = regionsOf('RS').map(({ value }) => value);
  expect(offered).toContain('RS-VO');
  expect(offered.filter((code) => /^RS-(KM|2[5-9])$/.test(code))).toEqual([]);
});

test("Kosovo's districts are offered for places of risk and partner premises, but not as regions of return", () => {
  expect(
    districtsOf('XK')
      .map(({ value }) => value)
      .sort(),
  ).toEqual(['RS-25', 'RS-26', 'RS-27', 'RS-28', 'RS-29', 'RS-KM']);
  expect(regionsOf('XK')).toEqual([]);
});
