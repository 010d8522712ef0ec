const { TEST_FULL, TEST_PART = '1/1' } = process.env;
const [part = 1, parts = 1] = TEST_PART.split('/').map(Number);

/**
 * Returns a filter that selects every `step`th case. TEST_FULL=1 selects all, and adding TEST_PART=2/8 selects the second of eight shards.
 */
export const sampleEvery =
  (step: number) =>
  (_: unknown, index: number): boolean =>
    TEST_FULL === '1' ? index % parts === part - 1 : index % step === 0;
