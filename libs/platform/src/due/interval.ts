const UNIT_MS = { s: 1_000, m: 60_000, h: 3_600_000 };
const AFTER_FAILURE_MS = 60_000;

/** Seconds, minutes or hours, such as `'15s'`. A number is milliseconds, as a setting gives them. */
export type Interval = `${number}${keyof typeof UNIT_MS}` | number;

export const millisecondsOf = (interval: Interval): number =>
  typeof interval === 'number' ? interval : Number(interval.slice(0, -1)) * UNIT_MS[interval.slice(-1) as keyof typeof UNIT_MS];

/** The pause of a task that has nothing left to do. The task runs at start, and pauses for at most a minute after a failure. */
export class Rest {
  private until = -Infinity;

  constructor(
    private readonly length: Interval,
    private readonly elapsedMs = () => performance.now(),
  ) {}

  async runIfOver(run: () => Promise<number>): Promise<number> {
    const now = this.elapsedMs();
    if (now < this.until) return 0;
    const lengthMs = millisecondsOf(this.length);
    this.until = now + Math.min(lengthMs, AFTER_FAILURE_MS);
    const done = await run();
    this.until = done === 0 ? now + lengthMs : now;
    return done;
  }

  end(): void {
    this.until = -Infinity;
  }
}
