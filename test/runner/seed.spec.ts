import fc from 'fast-check';

test('random test cases are the same in every run, unless another seed is set', () => {
  const draw = (): number[] => fc.sample(fc.integer(), 5);
  expect(draw()).toEqual(draw());
  expect(fc.readConfigureGlobal().seed).toBe(Number(process.env['TEST_SEED']));
});
