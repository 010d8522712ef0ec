import { Logger } from '@nestjs/common';
import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import { isUnavailable } from './problem/failure.js';

/** Does one portion of what is due and says how much; 0 means that nothing is left. It locks what it takes, so replicas share the work. */
export interface DueTask {
  readonly name: string;
  readonly run: () => Promise<number>;
}

/** A task does at most this many portions before the others get their turn. */
const PORTIONS = 50;

/**
 * Deadlines are rows with a due time (design 3, Time): whoever runs picks them up, a service that was stopped catches up when
 * it starts, and what failed stays due. Ends before consumers and connections do.
 */
export abstract class DueTasks implements OnApplicationBootstrap, OnModuleDestroy {
  private readonly logger = new Logger('Due');
  private timer: NodeJS.Timeout | undefined;
  private running: Promise<void> = Promise.resolve();
  private stopped = false;

  /** `everyMs` between two rounds; 0 leaves them to `runDue`. */
  constructor(
    private readonly everyMs: number,
    private readonly tasks: readonly DueTask[],
  ) {}

  onApplicationBootstrap(): void {
    if (this.everyMs > 0) this.schedule();
  }

  async onModuleDestroy(): Promise<void> {
    this.stopped = true;
    clearTimeout(this.timer);
    await this.running;
  }

  /** Does what is due now, all of it, task after task. */
  async runDue(): Promise<void> {
    for (const task of this.tasks) await this.attempt(task);
  }

  private async attempt({ name, run }: DueTask): Promise<void> {
    try {
      for (let portion = 0; portion < PORTIONS && !this.stopped; portion += 1) if ((await run()) === 0) return;
    } catch (error) {
      if (isUnavailable(error)) this.logger.warn({ task: name }, 'due work waits for the database');
      else this.logger.error({ task: name, err: error }, 'due work failed');
    }
  }

  private schedule(): void {
    this.timer = setTimeout(() => {
      this.running = this.runDue().finally(() => {
        if (!this.stopped) this.schedule();
      });
    }, this.everyMs);
  }
}

const AFTER_FAILURE_MS = 60_000;

/** A task that is due at the start, and rests for `everyMs` once nothing is left of it; after a failure for a minute at most. */
export function atMostEvery(everyMs: number, run: () => Promise<number>, elapsedMs = () => performance.now()): () => Promise<number> {
  let restsUntil = -Infinity;
  return async () => {
    const now = elapsedMs();
    if (now < restsUntil) return 0;
    restsUntil = now + Math.min(everyMs, AFTER_FAILURE_MS);
    const done = await run();
    restsUntil = done === 0 ? now + everyMs : now;
    return done;
  };
}
