import fc from 'fast-check';

test('random cases are the same ones each time, unless a run asks for others', () => {
  const draw = (): number[] => fc.sample(fc.integer(), 5);
  expect(draw()).toEqual(draw());
  expect(fc.readConfigureGlobal().seed).toBe(Number(process.env['TEST_SEED']));
});
