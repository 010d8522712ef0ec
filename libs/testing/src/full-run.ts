/** True in `npm run test:full`, which also runs every `*.full.spec.ts` file. */
export const FULL_RUN = process.env['TEST_FULL'] === '1';

/** Registers a test for `npm run test:full` only. Not `test.skip`: the test command counts a skipped test as failed. */
export function inFullRun(name: string, body: jest.ProvidesCallback, timeoutMs = 300_000): void {
  if (FULL_RUN) test(name, body, timeoutMs);
}
