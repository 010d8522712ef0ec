/**
 * The fixed start time of tests, a Monday morning. It lies in the past, so a test that also uses the machine's date fails at once instead
 * of on some later day.
 */
const START = Date.parse('2026-11-16T09:00:00Z');

/** The clock offsets by spec file, because a worker loads this module only once for all the files that it runs. */
const offsets = new Map<string | undefined, number>();

/** What to add to the machine's time so that the current spec file started at the fixed instant. */
export function testOffsetMs(): number {
  const { testPath } = expect.getState();
  const offset = offsets.get(testPath) ?? START - Date.now();
  offsets.set(testPath, offset);
  return offset;
}

/** The time of the current spec file, before a test moves any clock, plus `laterMs`. */
export const testNow = (laterMs = 0): Date => new Date(Date.now() + testOffsetMs() + laterMs);
