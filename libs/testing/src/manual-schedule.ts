import { Schedule } from '@safeguard/platform';
import type { Repetition } from '@safeguard/platform';

/** A schedule without timers: background work runs only when a test asks for it. */
export class ManualSchedule extends Schedule {
  private readonly registered = new Map<() => Promise<number>, number>();
  private running: { readonly work: () => Promise<number>; readonly done: Promise<number> } | undefined;

  override repeat(everyMs: number, work: () => Promise<number>): Repetition {
    this.registered.set(work, everyMs);
    return {
      stop: async () => {
        this.registered.delete(work);
        if (this.running?.work === work) await this.running.done;
      },
    };
  }

  override get isIdle(): boolean {
    return false;
  }

  /** Runs each piece of work once, unless its interval is longer than `longestMs`. Returns how much was done. */
  async runAll(longestMs = Infinity): Promise<number> {
    let done = 0;
    for (const [work, everyMs] of this.registered) {
      if (everyMs > longestMs) continue;
      this.running = { work, done: work() };
      done += await this.running.done;
    }
    return done;
  }
}
