import { Inject } from '@nestjs/common';
import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import { ClockWatch } from './clock-watch.js';
import type { Portions } from './portions.js';
import { Schedule, TimerSchedule } from './schedule.js';
import type { Repetition } from './schedule.js';
import { WatchedTask } from './watched-task.js';

/** Does one portion of what is due and says how much; 0 means that nothing is left. It locks what it takes, so replicas share the work. */
export interface DueTask {
  readonly name: string;
  readonly run: (portions: Portions) => Promise<number>;
  /** It protects, and uses up no deadline: it goes on while the clock is in doubt. */
  readonly byAnyClock?: true;
}

/** Turns of one round at most: then there is a pause, even for a task that never ends. */
const TURNS = 50;
const HOST_CLOCK = new ClockWatch();

/**
 * Deadlines are rows with a due time: whoever runs picks them up, a service that was stopped catches up when
 * it starts, and what failed stays due. Ends before consumers and connections do.
 */
export abstract class DueTasks implements OnApplicationBootstrap, OnModuleDestroy {
  /** Nest injects properties into class providers only: a worker that a factory makes would keep the timers. */
  @Inject(Schedule) private readonly schedule: Schedule = new TimerSchedule();
  private readonly tasks: readonly WatchedTask[];
  private rounds: Repetition | undefined;
  protected stopped = false;

  /** `everyMs` between two rounds; 0 leaves them to `runDue`. */
  constructor(
    private readonly everyMs: number,
    tasks: readonly DueTask[],
    clockWatch = HOST_CLOCK,
  ) {
    this.tasks = tasks.map(
      ({ name, run, byAnyClock }) =>
        new WatchedTask(name, async (portions) => (byAnyClock === true || !clockWatch.isInDoubt() ? run(portions) : 0)),
    );
  }

  onApplicationBootstrap(): Promise<void> | void {
    this.rounds = this.schedule.repeat(this.everyMs, () => this.runDue());
  }

  async onModuleDestroy(): Promise<void> {
    this.stopped = true;
    await this.rounds?.stop();
  }

  /** Does what is due now and returns how much. Tasks take turns, so one deadline never waits for thousands of another kind. */
  async runDue(): Promise<number> {
    let total = 0;
    // A round may take minutes: what failed is left out for as long as the pause between two.
    const leftOutUntil = new Map<WatchedTask, number>();
    for (let turn = 0, done = 1; turn < TURNS && done > 0; turn += 1) {
      done = 0;
      for (const task of this.tasks) {
        if (this.stopped) return total + done;
        if (performance.now() < (leftOutUntil.get(task) ?? 0)) continue;
        const portion = await task.attempt();
        if (portion === 'failed') leftOutUntil.set(task, this.everyMs === 0 ? Infinity : performance.now() + this.everyMs);
        else done += portion;
      }
      total += done;
    }
    return total;
  }

  /** Asked once a minute: the tasks that have been failing or hanging for ten. */
  lookForStalled(): string[] {
    return this.tasks.filter((task) => task.look()).map(({ name }) => name);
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
