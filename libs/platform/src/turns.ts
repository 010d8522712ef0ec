import { setTimeout } from 'node:timers/promises';
import { Problem } from './problem/problem.js';

const MOST_WAITING = 3;
/** Well within the time for which the job of an upload is held, and the gateway waits. */
const WAIT_MS = 15_000;

/** One at a time, for work of which several would take more memory or connections than a service can spare. */
export class Turns {
  private last: Promise<void> = Promise.resolve();
  private waiting = 0;

  constructor(
    private readonly busyDetail: string,
    private readonly waitMs = WAIT_MS,
  ) {}

  /** Answers how to say that this turn has ended. `service-unavailable` 503 where too many wait, or the wait is too long. */
  async take(): Promise<() => void> {
    if (this.waiting < MOST_WAITING) {
      const before = this.last;
      let end!: () => void;
      this.last = new Promise((resolve) => (end = resolve));
      this.waiting += 1;
      const isFree = await Promise.race([before.then(() => true), setTimeout(this.waitMs, false, { ref: false })]);
      this.waiting -= 1;
      if (isFree) return end;
      void before.then(end);
    }
    throw new Problem('service-unavailable', 503, this.busyDetail);
  }
}
