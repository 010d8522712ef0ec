import { randomInt } from 'node:crypto';

/** Waits a random time between half of `ms` and `ms`, so that replicas do not retry in step. Ends at once when `signal` fires. */
export function pause(ms: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, randomInt(Math.ceil(ms / 2), Math.max(2, ms + 1)));
    if (signal?.aborted === true) end();
    else signal?.addEventListener('abort', end, { once: true });
  });
}
