const IDLE_AFTER_MS = 60_000;

/** Work that a schedule repeats. */
export interface Repetition {
  /** Ends the repetition, and waits for a run in progress. */
  stop(): Promise<void>;
}

/** Decides when a service's background work runs. Service tests replace it to control the timing. */
export abstract class Schedule {
  private activeAt: number;

  constructor(readonly elapsedMs = () => performance.now()) {
    this.activeAt = elapsedMs();
  }

  /** `work` returns how much it did, and never rejects. With `everyMs` 0, no timer runs it. */
  abstract repeat(everyMs: number, work: () => Promise<number>): Repetition;

  /** Reports a request, a message or finished background work. Each may leave more background work, so it ends the idle state. */
  noteActivity(): void {
    this.activeAt = this.elapsedMs();
  }

  /** Whether the service has had nothing to do for a minute. Background work then polls slowly. */
  get isIdle(): boolean {
    return this.elapsedMs() - this.activeAt > IDLE_AFTER_MS;
  }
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
