import { Logger } from '@nestjs/common';
import { dueWorkFailures } from '../metrics.js';
import { isOutage, Portions } from './portions.js';
import { Trouble } from './trouble.js';

/** A task, with what it has set aside and how it has fared. */
export class WatchedTask {
  private readonly logger = new Logger('Due');
  private readonly trouble = new Trouble();
  private readonly portions = new Portions((subject, error) => {
    this.failed(error, subject);
  });
  private underWay: { wasSeen: boolean } | undefined;

  constructor(
    readonly name: string,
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

  /** Asked once a minute: whether it has been failing or hanging for too long. */
  look(): boolean {
    if (this.underWay?.wasSeen === true) this.trouble.happened();
    if (this.underWay !== undefined) this.underWay.wasSeen = true;
    return this.trouble.look();
  }

  private failed(error: unknown, subject?: string): void {
    if (isOutage(error)) this.logger.warn({ task: this.name, err: error }, 'due work waits');
    else this.logger.error({ task: this.name, subject, err: error }, 'due work failed');
    dueWorkFailures.inc({ task: this.name });
    this.trouble.happened();
  }
}
