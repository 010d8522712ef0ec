import { Logger } from '@nestjs/common';
import { dueWorkFailures } from '../metrics.js';
import { isOutage, Portions } from './portions.js';
import { FailureTracker } from './failure-tracker.js';

/** A task with its set-aside cases and its failure history. */
export class WatchedTask {
  private readonly logger = new Logger('Due');
  private readonly failures = new FailureTracker();
  private readonly portions = new Portions((subject, error) => {
    this.failed(error, subject);
  });
  private underWay: { wasSeen: boolean } | undefined;

  constructor(
    readonly id: string,
    private readonly run: (portions: Portions) => Promise<number>,
  ) {}

  async attempt(): Promise<number | 'failed'> {
    this.underWay = { wasSeen: false };
    try {
      return await this.portions.next(this.run);
    } catch (error) {
      this.failed(error);
      return 'failed';
    } finally {
      this.underWay = undefined;
    }
  }

  /** Whether the task has been failing or hanging for too long. Call it once a minute. */
  check(): boolean {
    if (this.underWay?.wasSeen === true) this.failures.recordFailure();
    if (this.underWay !== undefined) this.underWay.wasSeen = true;
    return this.failures.check();
  }

  private failed(error: unknown, subject?: string): void {
    if (isOutage(error)) this.logger.warn({ task: this.id, err: error }, 'due work waits');
    else this.logger.error({ task: this.id, subject, err: error }, 'due work failed');
    dueWorkFailures.inc({ task: this.id });
    this.failures.recordFailure();
  }
}
