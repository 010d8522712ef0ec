/** How long a stop waits for each answer of the broker: one that blocks or is cut off gives none. */
export const LAST_WORD_MS = 2_000;

/** What `work` gives, or undefined after `ms`; it is not stopped by that. */
export async function within<T>(ms: number, work: Promise<T> | undefined): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined;
  const over = new Promise<undefined>((resolve) => {
    timer = setTimeout(resolve, ms, undefined).unref();
  });
  try {
    return await Promise.race([work, over]);
  } finally {
    clearTimeout(timer);
  }
}
