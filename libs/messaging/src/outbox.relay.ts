import { Logger } from '@nestjs/common';
import type { Schedule } from '@safeguard/platform';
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

/** The maximum number of rows in memory. Further rows wait in the table. */
const MAX_IN_MEMORY = 2_048;
const PARALLEL_BATCHES = 2;
/** A row that has failed this many times is published separately, so that a row that closes the channel affects no other rows. */
const SUSPECT_AFTER = 2;
const FLUSH_STEP_MS = 20;
/** Transactions with at most this many rows are published first, so that a user's action does not wait behind a bulk change. */
const SMALL_TRANSACTION_ROWS = 16;
/** The memory reserved for small transactions. In the table, their rows would queue behind everything else again. */
const RESERVED_FOR_SMALL = 512;
/** How often an idle service looks for rows that another replica left behind. */
const IDLE_SWEEP_MS = 5_000;

/**
 * Publishes outbox rows and moves them to `sent_message` once the broker confirms. Newly committed rows come straight from memory, and a
 * sweep of the table finds those that a publisher left behind. Any failure leaves the row in place, so it is sent again.
 */
export class OutboxRelay {
  private readonly logger = new Logger('OutboxRelay');
  private readonly held = new Map<string, number>();
  private waiting: OutboxRow[] = [];
  /** The number of priority rows at the front of `waiting`. */
  private ahead = 0;
  /** Rows that are confirmed but not yet deleted. This replica must not send them again. */
  private sent: SentRow[] = [];
  private running = 0;
  /** True while a suspect row is being published on its own. */
  private alone = false;
  private timer: NodeJS.Timeout | undefined;
  private sweeping: Promise<void> | undefined;
  private sweptAt = -Infinity;
  private stopped = false;

  constructor(
    private readonly dataSource: DataSource,
    private readonly publisher: Publisher,
    private readonly metrics: MessagingMetrics,
    private readonly schedule: Schedule,
    private readonly tuning: Pick<MessagingTuning, 'batchSize' | 'leaseMs' | 'sweepEveryMs' | 'graceMs'>,
  ) {}

  start(): void {
    this.timer = setInterval(() => {
      const isResting = this.schedule.isIdle && this.held.size + this.sent.length === 0;
      if (!isResting || performance.now() - this.sweptAt >= IDLE_SWEEP_MS) void this.sweepNow();
    }, this.tuning.sweepEveryMs).unref();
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

  /** Accepts the rows of a transaction that has just committed. If the broker is down, they stay in the table. */
  offer(rows: readonly OutboxRow[]): void {
    if (this.stopped || !this.publisher.ready) return;
    const isSmall = rows.length <= SMALL_TRANSACTION_ROWS;
    const room = MAX_IN_MEMORY - (isSmall ? 0 : RESERVED_FOR_SMALL) - this.held.size;
    const since = performance.now();
    const taken = rows.slice(0, Math.max(0, room)).filter((row) => !this.held.has(row.outboxId));
    for (const row of taken) this.held.set(row.outboxId, since);
    if (isSmall) {
      this.waiting.splice(this.ahead, 0, ...taken);
      this.ahead += taken.length;
    } else this.waiting.push(...taken);
    this.pump();
  }

  /** Whether the broker accepts messages and fewer than `limit` of this relay's messages are in flight. */
  hasRoomBelow(limit: number): boolean {
    return this.publisher.ready && this.held.size < limit;
  }

  /** Sends the rows left in memory and then stops. */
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
    while (this.running < PARALLEL_BATCHES && this.waiting.length > 0 && !this.alone) {
      const isSuspect = (row: OutboxRow | undefined): boolean => (row?.attempts ?? 0) >= SUSPECT_AFTER;
      this.alone = isSuspect(this.waiting[0]);
      if (this.alone && this.running > 0) {
        this.alone = false; // The suspect row waits until the other batches finish.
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
    // Deletes confirmed rows now only if they fill a batch. Fewer rows wait for the sweep, which runs before their lease ends and needs one
    // statement for all instead of one per action.
    if (this.sent.length >= this.tuning.batchSize) await this.deleteConfirmed();
    // A returned or refused message is itself at fault. A message lost in a batch may have been lost because of another message.
    const rejected = having('returned', 'nacked', ...(batch.length === 1 ? (['lost'] as const) : []));
    if (failed.length > 0) await postpone(this.dataSource, failed, rejected);
    if (outcomes.includes('unsent')) this.releaseWaiting();
  }

  /** Drops the waiting rows from memory. Without a broker, the table is the only buffer. */
  private releaseWaiting(): void {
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
      this.sent = [...due, ...this.sent].slice(-MAX_IN_MEMORY);
      throw error;
    }
  }

  /** Extends the leases of held rows, deletes sent rows, and takes over rows that others left behind. */
  private async sweep(): Promise<void> {
    this.sweptAt = performance.now();
    if (!this.publisher.ready) this.releaseWaiting();
    const { leaseMs, sweepEveryMs } = this.tuning;
    // Selects the leases that would expire before the next sweep finishes.
    const due = performance.now() - Math.max(0, leaseMs - 1.5 * sweepEveryMs);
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
    return this.publisher.ready && this.held.size <= MAX_IN_MEMORY / 2;
  }
}
