const [SHORTEST_STEP_MS, LONGEST_STEP_MS] = [10, 250];
/** Asking takes processor time from what is waited for: the next look comes after this share of the time that has gone by. */
const STEP = 0.25;

/** Waits until `condition` gives a value (not undefined, null or false) and returns it; fails after `timeoutMs` saying what it waited for. */
export async function until<T>(
  condition: () => Promise<T | undefined | null | false> | T | undefined | null | false,
  timeoutMs = 60_000,
  what = condition.toString().slice(0, 200),
): Promise<T> {
  const began = Date.now();
  for (;;) {
    const value = await condition();
    if (value !== undefined && value !== null && value !== false) return value;
    const waitedMs = Date.now() - began;
    if (waitedMs > timeoutMs) throw new Error(`Waited ${String(timeoutMs)} ms in vain for: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, Math.min(Math.max(SHORTEST_STEP_MS, waitedMs * STEP), LONGEST_STEP_MS)));
  }
}
