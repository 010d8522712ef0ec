/** A service responds to an escort or a card's holder within this time. */
export const SERVICE_DEADLINE_MS = 7_000;
/** The gateway responds in the service's place after this time, which leaves one of the ten seconds for the network. */
export const GATEWAY_DEADLINE_MS = 9_000;

/** Returns the result of `work`, or of `instead` once the time is up. `work` continues, because a late stop must still take effect. */
export async function withinDeadline<T>(ms: number, work: Promise<T>, instead: () => T): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<void>((resolve) => (timer = setTimeout(resolve, ms)));
  try {
    return await Promise.race([work, late.then(instead)]);
  } finally {
    clearTimeout(timer);
  }
}

/**
 * A form that is repeated within this time gets its first answer. On a slow network people tap again, and the browser shows only the last
 * response. After it, somebody else may hold the phone.
 */
export const REPEAT_MS = 120_000;
