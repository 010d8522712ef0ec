/** How long a shutdown waits for each broker reply. A blocked or disconnected broker sends none. */
export const SHUTDOWN_REPLY_MS = 2_000;

/** Returns the result of `work`, or undefined after `ms`. The work is not cancelled. */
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
