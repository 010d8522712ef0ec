/** True in `npm run test:full`, which also runs every `*.full.spec.ts` file. */
export const FULL_RUN = process.env['TEST_FULL'] === '1';

/** Registers a test for `npm run test:full` only. Not `test.skip`: the test command counts a skipped test as failed. */
export function inFullRun(name: string, body: jest.ProvidesCallback, timeoutMs?: number): void {
  if (FULL_RUN) test(name, body, timeoutMs);
}

/** How many random cases an expensive test draws. `TEST_SCALE=10` makes the full run draw ten times as many. */
export const sampleSize = (everyday: number, full: number): number =>
  FULL_RUN ? Math.ceil(full * Number(process.env['TEST_SCALE'] ?? 1)) : everyday;

/** The first seed for a test that generates its own cases. Each full run starts from a different seed. */
export const FIRST_SEED = FULL_RUN ? Number(process.env['TEST_SEED'] ?? 1) : 1;
