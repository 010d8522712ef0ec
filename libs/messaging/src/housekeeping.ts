import { Logger } from '@nestjs/common';
import { DAY_MS } from '@safeguard/contracts';
import type { Clock } from '@safeguard/platform';
import type { DataSource } from 'typeorm';
import type { DeadLetterAlerts } from './dead-letter-alerts.service.js';
import type { Messaging } from './messaging.options.js';
import type { Resender } from './resender.js';
import type { StalledLog } from './stalled-log.js';
import type { StalledWork } from './stalled-work.js';

const STEP = 2_000;

const PURGE_INBOX = `
  DELETE FROM inbox WHERE message_id = ANY(ARRAY(SELECT message_id FROM inbox WHERE handled_at < $1 ORDER BY handled_at LIMIT ${String(STEP)}))`;
const PURGE_SENT = `
  DELETE FROM sent_message WHERE ctid = ANY(ARRAY(SELECT ctid FROM sent_message WHERE created_at < $1 ORDER BY created_at LIMIT ${String(STEP)}))`;
/** Purges old settled dead letters. Keeps a replayed dead letter that was never handled, because its alert is still active. */
const PURGE_DEAD_LETTERS = `
  WITH old AS (SELECT dead_letter_id FROM dead_letter WHERE settled_at < $1 AND alert_key IS NULL ORDER BY settled_at LIMIT ${String(STEP)}),
       acts AS (DELETE FROM dead_letter_act WHERE dead_letter_id IN (SELECT dead_letter_id FROM old))
  DELETE FROM dead_letter WHERE dead_letter_id IN (SELECT dead_letter_id FROM old)`;

/**
 * Keeps the tables bounded, in steps small enough to block nothing. Also raises alerts for new dead letters, and for a stalled audit log or
 * stalled due work.
 */
export class Housekeeping {
  private readonly logger = new Logger('Housekeeping');
  private timer: NodeJS.Timeout | undefined;
  private working: Promise<void> | undefined;
  private stopped = false;

  constructor(
    private readonly dataSource: DataSource,
    private readonly alerts: DeadLetterAlerts,
    private readonly log: StalledLog,
    private readonly work: StalledWork,
    private readonly resender: Resender,
    private readonly clock: Clock,
    private readonly messaging: Messaging,
  ) {}

  start(): void {
    this.timer = setInterval(() => {
      this.working ??= (this.resender.isUpToDate ? this.purge() : Promise.resolve())
        .catch((error: unknown) => {
          this.logger.warn({ err: error }, 'old marks could not be removed');
        })
        .then(() => this.alerts.raise())
        .then(() => this.log.check())
        .then(() => this.work.check())
        .finally(() => {
          this.working = undefined;
        });
    }, this.messaging.tuning.housekeepEveryMs).unref();
  }

  async stop(): Promise<void> {
    this.stopped = true;
    clearInterval(this.timer);
    await this.working;
  }

  /** Deletes expired sent messages, inbox entries and settled dead letters. */
  async purge(): Promise<void> {
    const now = this.clock.now().getTime();
    await this.inSteps(PURGE_SENT, new Date(now - this.messaging.tuning.sentDays * DAY_MS));
    await this.inSteps(PURGE_INBOX, new Date(now - this.messaging.tuning.inboxDays * DAY_MS));
    await this.inSteps(PURGE_DEAD_LETTERS, new Date(now - this.messaging.tuning.deadLetterDays * DAY_MS));
  }

  private async inSteps(statement: string, before: Date): Promise<void> {
    while (!this.stopped) {
      const result: unknown = await this.dataSource.query(statement, [before]);
      if ((result as [unknown, number])[1] < STEP) return;
    }
  }
}
