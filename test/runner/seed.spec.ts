import * as fc from 'fast-check';

test('random test cases are the same in every run, unless another seed is set', async () => {
  const draw = () => fc.sample(fc.integer(), { numRuns: 5 });
  expect(await draw()).toEqual(await draw());
  expect(fc.readConfigureGlobal().seed).toBe(Number(process.env['TEST_SEED']));
});
