import { Injectable, Logger } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { AccessContext, Tx } from '@safeguard/persistence';
import { Clock, newId, Problem } from '@safeguard/platform';
import type { JobsOfStatus } from '@safeguard/platform';
import type { ImportProblem } from './import-format.js';
import { countJobs, endJob, insertJob, newestJobs, recordProgress, readJob } from './import-job.queries.js';
import type { ImportJob } from './import-job.queries.js';
import type { ReadingProgress } from './reading.service.js';

const PROGRESS_EVERY_MS = 1_000;

/** One file being read. */
export interface RunningJob {
  readonly jobId: string;
  progress(progress: ReadingProgress): void;
  previewed(tx: Tx, importId: string, rows: number): Promise<void>;
  /** Ends the job. `problems` is null if the file was not at fault. */
  ended(problems: readonly ImportProblem[] | null): Promise<void>;
}

/** Records the progress and result of reading a file, so that other users can see them too. It changes no profile. */
@Injectable()
export class ImportJobService {
  private readonly logger = new Logger('ImportJob');

  constructor(
    private readonly transactions: Transactions,
    private readonly clock: Clock,
  ) {}

  async begin(caller: AccessContext, source: string): Promise<RunningJob> {
    const jobId = newId();
    await this.transactions.run(SYSTEM, (tx) => insertJob(tx, jobId, source.slice(0, 60), caller.userId, this.clock.now()));
    let writing: Promise<void> | null = null;
    let lastAt = performance.now();
    return {
      jobId,
      progress: ({ rows, bytes }) => {
        if (writing !== null || performance.now() - lastAt < PROGRESS_EVERY_MS) return;
        lastAt = performance.now();
        writing = this.transactions
          .run(SYSTEM, (tx) => recordProgress(tx, jobId, rows, bytes, this.clock.now()))
          .catch((error: unknown) => {
            this.logger.warn({ err: error }, 'progress of an import could not be noted');
          })
          .finally(() => {
            writing = null;
          });
      },
      previewed: async (tx, importId, rows) => {
        await writing;
        await endJob(tx, jobId, { state: 'previewed', importId, rows }, this.clock.now());
      },
      ended: async (problems) => {
        await writing;
        const end = problems === null ? { state: 'failed' as const } : { state: 'refused' as const, errors: problems };
        await this.transactions.run(SYSTEM, (tx) => endJob(tx, jobId, end, this.clock.now()));
      },
    };
  }

  async read(jobId: string): Promise<ImportJob> {
    const job = await this.transactions.run(SYSTEM, (tx) => readJob(tx, jobId, this.clock.now()));
    if (job === undefined) throw new Problem('not-found', 404, 'There is no such job.');
    return job;
  }

  overview(): Promise<JobsOfStatus[]> {
    return this.transactions.run(SYSTEM, (tx) => countJobs(tx, this.clock.now()));
  }

  async list(before: string | null, limit: number): Promise<ImportJob[]> {
    return this.transactions.run(SYSTEM, (tx) => newestJobs(tx, before, limit, this.clock.now()));
  }
}
