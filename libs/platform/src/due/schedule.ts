/** Work that a schedule repeats. */
export interface Repetition {
  /** Ends the repetition, and waits for a run in progress. */
  stop(): Promise<void>;
}

/** Decides when a service's background work runs. Service tests replace it, so that they decide. */
export abstract class Schedule {
  /** `work` returns how much it did, and never rejects. With `everyMs` 0, no timer runs it. */
  abstract repeat(everyMs: number, work: () => Promise<number>): Repetition;
}

/** Waits `everyMs` before the first run and between two runs. */
export class TimerSchedule extends Schedule {
  override repeat(everyMs: number, work: () => Promise<number>): Repetition {
    let timer: NodeJS.Timeout | undefined;
    let running: Promise<unknown> = Promise.resolve();
    let isStopped = false;
    const wait = (): void => {
      if (isStopped || everyMs === 0) return;
      timer = setTimeout(() => {
        running = work().finally(wait);
      }, everyMs).unref();
    };
    wait();
    return {
      stop: async () => {
        isStopped = true;
        clearTimeout(timer);
        await running;
      },
    };
  }
}
