/** A Monday morning. It lies in the past, so a test that mixes in the machine's date fails at once and not some day. */
const START = Date.parse('2026-11-16T09:00:00Z');

/** By spec file, because a worker loads this module once for all that it runs. */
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
