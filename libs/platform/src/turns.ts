import { Mutex, withTimeout } from 'async-mutex';
import { Problem } from './problem/problem.js';

const MAX_WAITING = 3;
/** The longest wait for a turn. It is well within the lease of an upload's job and the gateway's timeout. */
const WAIT_MS = 15_000;

/** Runs work one at a time, where several at once would need more memory or connections than a service can spare. */
export class Turns {
  private readonly mutex = new Mutex();
  private waiting = 0;

  constructor(
    private readonly busyDetail: string,
    private readonly waitMs = WAIT_MS,
  ) {}

  /**
   * Waits for a turn and returns the function that ends it. Throws `service-unavailable` (503) if too many callers wait or the wait is too
   * long.
   */
  async take(): Promise<() => void> {
    const busy = new Problem('service-unavailable', 503, this.busyDetail);
    if (this.waiting >= MAX_WAITING) throw busy;
    this.waiting += 1;
    return withTimeout(this.mutex, this.waitMs, busy)
      .acquire()
      .finally(() => (this.waiting -= 1));
  }
}
