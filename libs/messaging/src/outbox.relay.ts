import { Logger } from '@nestjs/common';
import type { DataSource } from 'typeorm';
import type { MessagingMetrics } from './messaging.metrics.js';
import type { MessagingTuning } from './messaging.options.js';
import type { OutboxRow } from './outbox.queries.js';
import { extendLeases, postpone, takeExpired } from './outbox.queries.js';
import { pause } from './pause.js';
import type { Outcome, Publisher } from './publisher.js';
import { moveToSent, sentRowOf } from './sent-message.queries.js';
import type { SentRow } from './sent-message.queries.js';
import { LIVE_EXCHANGE } from './topology.js';

/** Rows held in memory at most; what comes beyond waits in its table. */
const MOST_IN_MEMORY = 2_048;
const AT_A_TIME = 2;
/** A row that failed this often is published alone: one that kills its channel takes no others along. */
const SUSPECT_AFTER = 2;
const FLUSH_STEP_MS = 20;
/** Rows of one transaction that go ahead of those of larger ones: who acts on a case does not wait for what a thousand cases have to say. */
const FEW = 16;
/** Memory that larger ones leave to those few: in the table they would stand behind everything again. */
const KEPT_FOR_FEW = 512;

/**
 * Publishes outbox rows and moves them to `sent_message` after the broker's confirm. Rows just committed come straight from memory; the
 * table is swept for those whose publisher did not come that far. Whatever goes wrong here leaves a row, and a row is sent again.
 */
export class OutboxRelay {
  private readonly logger = new Logger('OutboxRelay');
  private readonly held = new Map<string, number>();
  private waiting: OutboxRow[] = [];
  /** How many of them, in front, go ahead of the others. */
  private ahead = 0;
  /** Confirmed and not yet deleted: not to be sent again by us. */
  private sent: SentRow[] = [];
  private running = 0;
  /** A suspect is out, and nothing beside it. */
  private alone = false;
  private timer: NodeJS.Timeout | undefined;
  private sweeping: Promise<void> | undefined;
  private stopped = false;

  constructor(
    private readonly dataSource: DataSource,
    private readonly publisher: Publisher,
    private readonly metrics: MessagingMetrics,
    private readonly tuning: Pick<MessagingTuning, 'batchSize' | 'leaseMs' | 'sweepEveryMs' | 'graceMs'>,
  ) {}

  start(): void {
    this.timer = setInterval(() => void this.sweepNow(), this.tuning.sweepEveryMs).unref();
  }

  /** Sweeps the table, or joins the sweep in progress. */
  sweepNow(): Promise<void> {
    this.sweeping ??= this.sweep()
      .catch((error: unknown) => {
        this.logger.warn({ err: error }, 'the outbox could not be swept');
      })
      .finally(() => {
        this.sweeping = undefined;
      });
    return this.sweeping;
  }

  /** Rows of a transaction that has just committed. With the broker away they simply stay in their table. */
  offer(rows: readonly OutboxRow[]): void {
    if (this.stopped || !this.publisher.ready) return;
    const areFew = rows.length <= FEW;
    const room = MOST_IN_MEMORY - (areFew ? 0 : KEPT_FOR_FEW) - this.held.size;
    const since = performance.now();
    const taken = rows.slice(0, Math.max(0, room)).filter((row) => !this.held.has(row.outboxId));
    for (const row of taken) this.held.set(row.outboxId, since);
    if (areFew) {
      this.waiting.splice(this.ahead, 0, ...taken);
      this.ahead += taken.length;
    } else this.waiting.push(...taken);
    this.pump();
  }

  /** Whether the broker takes messages and fewer than so many of ours are still on their way. */
  hasRoomBelow(most: number): boolean {
    return this.publisher.ready && this.held.size < most;
  }

  /** Sends what is left in memory, then no more. */
  async stop(): Promise<void> {
    if (this.stopped) return;
    clearInterval(this.timer);
    const end = performance.now() + this.tuning.graceMs;
    await this.sweeping;
    while ((this.running > 0 || this.waiting.length > 0) && this.publisher.ready && performance.now() < end) await pause(FLUSH_STEP_MS);
    this.stopped = true;
    this.waiting = [];
    await this.deleteConfirmed().catch(() => undefined);
  }

  private pump(): void {
    while (this.running < AT_A_TIME && this.waiting.length > 0 && !this.alone) {
      const isSuspect = (row: OutboxRow | undefined): boolean => (row?.attempts ?? 0) >= SUSPECT_AFTER;
      this.alone = isSuspect(this.waiting[0]);
      if (this.alone && this.running > 0) {
        this.alone = false; // when the others are through
        return;
      }
      const end = this.alone ? 1 : this.waiting.findIndex(isSuspect);
      const batch = this.waiting.splice(0, Math.min(end === -1 ? this.waiting.length : end, this.tuning.batchSize));
      this.ahead = Math.max(0, this.ahead - batch.length);
      this.running += 1;
      this.send(batch)
        .catch((error: unknown) => {
          this.logger.warn({ err: error }, 'the outbox could not be updated after publishing');
        })
        .finally(() => {
          for (const row of batch) this.held.delete(row.outboxId);
          this.running -= 1;
          this.alone = false;
          this.pump();
        });
    }
  }

  private async send(batch: readonly OutboxRow[]): Promise<void> {
    const outcomes = await this.publisher.publish(
      batch.map((row) => ({
        exchange: row.exchange,
        routingKey: row.routingKey,
        content: row.body,
        messageId: String(row.headers['cloudEvents:id'] ?? row.outboxId),
        type: String(row.headers['cloudEvents:type'] ?? ''),
        headers: row.headers,
        mandatory: row.exchange !== LIVE_EXCHANGE,
      })),
    );
    this.metrics.published(outcomes);
    const having = (...wanted: Outcome[]): string[] =>
      batch.filter((_, index) => wanted.includes(outcomes[index] ?? 'lost')).map((row) => row.outboxId);
    const failed = having('returned', 'nacked', 'lost');
    if (failed.length > 0) {
      const [first] = batch.filter((row) => row.outboxId === failed[0]);
      this.logger.warn(
        { count: failed.length, routingKey: first?.routingKey, outcomes: [...new Set(outcomes)] },
        'messages stay in the outbox',
      );
    }
    this.sent.push(...batch.filter((_, index) => outcomes[index] === 'confirmed').map(sentRowOf));
    // A few wait for the sweep, which comes before their lease ends: one statement for all of them instead of one for each act.
    if (this.sent.length >= this.tuning.batchSize) await this.deleteConfirmed();
    // Returned or refused is a verdict on the message; lost in company may be the fault of another.
    const judged = having('returned', 'nacked', ...(batch.length === 1 ? (['lost'] as const) : []));
    if (failed.length > 0) await postpone(this.dataSource, failed, judged);
    if (outcomes.includes('unsent')) this.letGo();
  }

  /** No broker: the table is the only buffer. */
  private letGo(): void {
    for (const row of this.waiting) this.held.delete(row.outboxId);
    this.waiting = [];
    this.ahead = 0;
  }

  private async deleteConfirmed(): Promise<void> {
    const due = this.sent;
    if (due.length === 0) return;
    this.sent = [];
    try {
      await moveToSent(this.dataSource, due);
    } catch (error) {
      this.sent = [...due, ...this.sent].slice(-MOST_IN_MEMORY);
      throw error;
    }
  }

  /** Extends what is still in hand, removes what is sent, takes what others left behind. */
  private async sweep(): Promise<void> {
    if (!this.publisher.ready) this.letGo();
    const { leaseMs, sweepEveryMs } = this.tuning;
    const due = performance.now() - Math.max(0, leaseMs - 1.5 * sweepEveryMs); // what would run out before the next sweep is through
    const stillHeld = [...this.held].filter(([, since]) => since < due).map(([id]) => id);
    await this.deleteConfirmed();
    if (stillHeld.length > 0 && this.publisher.ready) await extendLeases(this.dataSource, stillHeld, leaseMs);
    while (this.hasRoom()) {
      const rows = await takeExpired(this.dataSource, this.tuning.batchSize, leaseMs);
      this.offer(rows);
      if (rows.length < this.tuning.batchSize) return;
    }
  }

  private hasRoom(): boolean {
    return this.publisher.ready && this.held.size <= MOST_IN_MEMORY / 2;
  }
}
