import { setImmediate as turn } from 'node:timers/promises';
import type { PausableWork } from './pausable-work.js';

const MAX_SLICE_MS = 5;

/**
 * Runs work in slices and yields to the event loop between them. A nearly empty case takes a quarter of a second, which would block other
 * requests.
 */
export async function runCooperatively<T>(work: PausableWork<T>): Promise<T> {
  let since = performance.now();
  for (;;) {
    const part = work.next();
    if (part.done === true) return part.value;
    if (performance.now() - since < MAX_SLICE_MS) continue;
    await turn();
    since = performance.now();
  }
}
