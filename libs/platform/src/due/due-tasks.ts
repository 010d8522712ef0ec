import { Inject } from '@nestjs/common';
import type { OnApplicationBootstrap, OnModuleDestroy } from '@nestjs/common';
import { ClockWatch } from './clock-watch.js';
import { millisecondsOf, Rest } from './interval.js';
import type { Interval } from './interval.js';
import type { Portions } from './portions.js';
import { Schedule, TimerSchedule } from './schedule.js';
import type { Repetition } from './schedule.js';
import { WatchedTask } from './watched-task.js';

/** A background task. `npm run reference` lists every declaration, so write `id`, `every` and `description` as literals. */
export interface DueTask {
  /** Lower-case words, at most 40 characters. Logs, metrics and alerts publish it, so it never changes. */
  readonly id: string;
  /** How long the task pauses when it has no more work, if that is longer than its worker's interval. */
  readonly every?: Interval;
  /** One sentence for operators. */
  readonly description: string;
  /**
   * Processes one portion of the due work and returns the amount done, or 0 if no work remains. It locks its rows, so replicas share the
   * work.
   */
  readonly run: (portions: Portions) => Promise<number>;
  /** Marks protective work that consumes no deadline. It keeps running while the clock is in doubt. */
  readonly runsWhileClockInDoubt?: true;
  /** Returns the milliseconds until its next work falls due, or null if none is planned. An idle service wakes up for that work. */
  readonly dueInMs?: () => Promise<number | null>;
}

/** The maximum number of turns in one round. A pause follows, even for a task that never finishes. */
const TURNS = 50;
/** The longest pause of an idle service. This poll finds the work that no request, message or known deadline has announced. */
const IDLE_POLL_MS = 30_000;
const HOST_CLOCK = new ClockWatch();

/**
 * Runs deadline work, which is stored as rows with a due time. Any replica picks them up, a restarted service catches up, and failed work
 * stays due. It stops before the consumers and connections do.
 */
export abstract class DueTasks implements OnApplicationBootstrap, OnModuleDestroy {
  /** Nest injects properties only into class providers. A worker made by a factory would keep the real timers. */
  @Inject(Schedule) private readonly schedule: Schedule = new TimerSchedule();
  private readonly tasks: readonly WatchedTask[];
  private readonly rests: Rest[] = [];
  private readonly everyMs: number;
  private rounds: Repetition | undefined;
  private readonly deadlines: readonly (() => Promise<number | null>)[];
  private wakeAt = -Infinity;
  /** False for a worker that watches for something that no request or message announces, and that cannot wait for the slow poll. */
  protected readonly restsWhileIdle: boolean = true;
  protected stopped = false;

  /** `every` is the pause between rounds. With 0, rounds run only through `runDue`. */
  constructor(every: Interval, tasks: readonly DueTask[], clockWatch = HOST_CLOCK) {
    this.everyMs = millisecondsOf(every);
    this.deadlines = tasks.flatMap(({ dueInMs }) => dueInMs ?? []);
    this.tasks = tasks.map((task) => {
      const rest = new Rest(task.every ?? 0);
      this.rests.push(rest);
      return new WatchedTask(task.id, async (portions) =>
        task.runsWhileClockInDoubt === true || !clockWatch.isInDoubt() ? rest.runIfOver(() => task.run(portions)) : 0,
      );
    });
  }

  onApplicationBootstrap(): Promise<void> | void {
    this.rounds = this.schedule.repeat(this.everyMs, () => this.runUnlessResting());
  }

  async onModuleDestroy(): Promise<void> {
    this.stopped = true;
    await this.rounds?.stop();
  }

  /**
   * Runs the work that is due now and returns how much was done. Tasks take turns, so one deadline never waits for thousands of another
   * kind.
   */
  async runDue(): Promise<number> {
    let total = 0;
    // A round may take minutes, so a failed task is skipped only for the length of the pause between rounds.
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

  /** Makes every task run in the next round, whatever its interval. Tests call it after moving the clock. */
  endRests(): void {
    for (const rest of this.rests) rest.end();
  }

  /** Returns the tasks that have been failing or hanging for ten minutes. Call it once a minute. */
  findStalled(): string[] {
    return this.tasks.filter((task) => task.check()).map(({ id }) => id);
  }

  private async runUnlessResting(): Promise<number> {
    const { schedule } = this;
    if (schedule.isIdle && schedule.elapsedMs() < this.wakeAt) return 0;
    const done = await this.runDue();
    if (done > 0) schedule.noteActivity();
    if (schedule.isIdle && this.restsWhileIdle) {
      // The round has already reported an outage, so a failed question only means that the next deadline is unknown.
      const waits = await Promise.all(this.deadlines.map((dueInMs) => dueInMs().catch(() => null)));
      this.wakeAt = schedule.elapsedMs() + Math.min(IDLE_POLL_MS, ...waits.filter((wait) => wait !== null));
    }
    return done;
  }
}
