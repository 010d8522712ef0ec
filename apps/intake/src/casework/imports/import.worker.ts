import { Injectable, Logger } from '@nestjs/common';
import type { BeforeApplicationShutdown, OnApplicationBootstrap } from '@nestjs/common';
import type { Caller } from '@safeguard/identity';
import { InjectTransactions, SYSTEM, Transactions } from '@safeguard/persistence';
import { Schedule } from '@safeguard/platform';
import type { Repetition } from '@safeguard/platform';
import { JobStore } from '../jobs/job-store.service.js';
import { ImportApplicationService } from './import-application.service.js';

const LOOK_EVERY_MS = 5_000;
const AT_ONCE = 1;

/** Applies jobs in the background; any replica carries on what another left, as the account that asked for it. */
@Injectable()
export class ImportWorker implements OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly logger = new Logger('Import');
  private readonly running = new Map<string, Promise<void>>();
  private polling: Repetition | undefined;
  private stopping = false;

  constructor(
    private readonly application: ImportApplicationService,
    @InjectTransactions('worker') private readonly transactions: Transactions,
    private readonly jobs: JobStore,
    private readonly schedule: Schedule,
  ) {}

  onApplicationBootstrap(): void {
    this.polling = this.schedule.repeat(LOOK_EVERY_MS, () =>
      this.look().catch((error: unknown) => {
        this.logger.warn({ err: error }, 'jobs could not be looked for');
        return 0;
      }),
    );
  }

  async beforeApplicationShutdown(): Promise<void> {
    this.stopping = true;
    this.application.stop();
    await this.polling?.stop();
    await this.idle();
  }

  /** Waits for the jobs that this replica is applying. */
  async idle(): Promise<void> {
    await Promise.all(this.running.values());
  }

  /** Begins at once what this replica was asked for. */
  start(caller: Caller, jobId: string): void {
    if (this.stopping || this.running.has(jobId)) return;
    const work = this.application
      .run(caller, jobId)
      .catch((error: unknown) => {
        this.logger.warn({ err: error, jobId }, 'a job broke off and is carried on later');
      })
      .finally(() => this.running.delete(jobId));
    this.running.set(jobId, work);
  }

  /** Takes jobs without a lease (their replica died, or was stopped), and erases what nobody will apply. Returns how many it took. */
  async look(): Promise<number> {
    const taken = await this.transactions.run(SYSTEM, async (tx) => {
      await this.jobs.eraseStaleIn(tx);
      return this.running.size >= AT_ONCE ? [] : this.jobs.takeIn(tx, AT_ONCE);
    });
    for (const { jobId, options } of taken) if (options.caller !== undefined) this.start(options.caller, jobId);
    return taken.length;
  }
}
