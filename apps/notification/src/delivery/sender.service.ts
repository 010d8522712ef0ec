import { Injectable, Logger } from '@nestjs/common';
import type { BeforeApplicationShutdown } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, isUnavailable } from '@safeguard/platform';
import { LetterClient } from '../channel/letter.client.js';
import { MailClient } from '../channel/mail.client.js';
import { SendFailure } from '../channel/send-failure.js';
import { SmsClient } from '../channel/sms.client.js';
import { WebhookClient } from '../channel/webhook.client.js';
import { countsAgainstHost, isPresumedUndelivered, LEASE_MS, nextAttempt } from './back-off.js';
import { abandonedTotal } from './delivery-metrics.service.js';
import { countUnanswered, dueLanes, releaseDeliveries, markFailed, markSent, pendingAmong, leaseDeliveries } from './delivery.queries.js';
import type { LeasedDelivery } from './delivery.queries.js';
import { Leases } from './leases.service.js';
import { Receivers } from './receivers.service.js';
import { Wake } from './wake.service.js';
import type { WakeListener } from './wake.service.js';
import { NotificationConfig } from '../notification.config.js';

/** The most deliveries that are sent concurrently to one receiver. */
const SEND_BATCH_SIZE = 20;
/** The maximum number of unsent deliveries held in memory for one receiver. The rest wait in the database. */
const MAX_IN_MEMORY = 64;
/**
 * The most receivers served concurrently, each with a few connections at most. Mail, text messages, letters and one webhook per
 * organisation are exempt, because any user can keep webhooks busy.
 */
const MAX_LANES = 200;
/**
 * How long shutdown waits before disconnecting from a slow mail host. A process that is killed while waiting has not recorded which mails
 * arrived, so they would be sent again.
 */
const DISCONNECT_AFTER_MS = 8_000;

/**
 * Sends due deliveries separately for each receiver, so that a hanging receiver delays only its own queue. If a process dies, its
 * deliveries become due again under the same ids when their leases end.
 */
@Injectable()
export class Sender implements BeforeApplicationShutdown, WakeListener {
  private readonly logger = new Logger(Sender.name);
  private readonly serving = new Map<string, Promise<void>>();
  /** The deliveries handed over right after their commit, by receiver. */
  private readonly lent = new Map<string, LeasedDelivery[]>();
  /** Receivers with deliveries waiting in the database, which new deliveries must not overtake. */
  private readonly backlogged = new Set<string>();
  private isStopping = false;
  private wakes = 0;
  private round: Promise<void> | undefined;

  constructor(
    private readonly transactions: Transactions,
    private readonly receivers: Receivers,
    private readonly leases: Leases,
    private readonly mail: MailClient,
    private readonly sms: SmsClient,
    private readonly webhooks: WebhookClient,
    private readonly letters: LetterClient,
    private readonly clock: Clock,
    wake: Wake,
    { NOTIFICATION_DUE_POLL_MS }: NotificationConfig,
  ) {
    if (NOTIFICATION_DUE_POLL_MS > 0) wake.listen(this);
  }

  /** Starts serving every receiver that has due deliveries, without waiting for any. Returns 0, because one round starts them all. */
  async begin(): Promise<number> {
    if (this.isStopping) return 0;
    await this.leases.renew();
    const free = Math.max(0, MAX_LANES - this.serving.size);
    const serving = [...this.serving.keys()];
    const lanes = await this.transactions.run(SYSTEM, (tx) => dueLanes(tx, this.clock.now(), serving, free));
    for (const lane of lanes) this.startLane(lane);
    return 0;
  }

  private startLane(lane: string): void {
    if (!this.serving.has(lane)) this.serving.set(lane, this.serve(lane));
  }

  freeCapacity(lane: string): number {
    const isFull = this.serving.size >= MAX_LANES && !this.serving.has(lane);
    return this.isStopping || isFull || this.backlogged.has(lane) ? 0 : MAX_IN_MEMORY - (this.lent.get(lane)?.length ?? 0);
  }

  /** Runs right after the commit, so that deliveries do not wait for the next poll. Rounds never run concurrently. */
  onCommitted(lent: readonly LeasedDelivery[], lanes: readonly string[]): void {
    this.leases.hold(lent);
    for (const delivery of lent) {
      const waiting = this.lent.get(delivery.lane);
      if (waiting === undefined) this.lent.set(delivery.lane, [delivery]);
      else waiting.push(delivery);
    }
    for (const { lane } of lent) this.startLane(lane);
    for (const lane of lanes) this.backlogged.add(lane);
    // A lane that is being served checks for more work before it ends.
    if (lanes.every((lane) => this.serving.has(lane))) return;
    this.wakes += 1;
    this.round ??= this.rounds().finally(() => (this.round = undefined));
  }

  private async rounds(): Promise<void> {
    try {
      for (let seen = -1; seen !== this.wakes && !this.isStopping;) {
        seen = this.wakes;
        await this.begin();
      }
    } catch (error) {
      if (!isUnavailable(error)) this.logger.error({ err: error }, 'deliveries failed');
    }
  }

  /** Waits until no delivery is in progress. */
  async idle(): Promise<void> {
    await this.round;
    while (this.serving.size > 0) await Promise.all(this.serving.values());
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.stop(DISCONNECT_AFTER_MS);
  }

  async stop(timeoutMs: number): Promise<void> {
    this.isStopping = true;
    const timer = setTimeout(() => {
      this.mail.disconnect();
    }, timeoutMs);
    await this.idle();
    clearTimeout(timer);
  }

  private async serve(lane: string): Promise<void> {
    try {
      let sent: readonly LeasedDelivery[] = [];
      for (let isOver = false; !isOver;) {
        const at = this.clock.now();
        const lent = this.lent.get(lane)?.splice(0, SEND_BATCH_SIZE) ?? [];
        // Handed-over deliveries are sent while the previous results are recorded. The database is asked for more only when none are in
        // memory.
        const limit = lent.length > 0 || this.isStopping ? 0 : SEND_BATCH_SIZE;
        const [arrived, due] = await Promise.all([this.send(lent, at), this.recordAndLeaseNext(lane, sent, at, limit)]);
        if (arrived.length < lent.length || this.isStopping) await this.returnToDatabase(lane, at);
        sent = [...arrived, ...(await this.send(due, at))];
        if (this.hasInMemory(lane)) await this.dropWithdrawn(lane);
        const hasMore = this.backlogged.has(lane) || this.hasInMemory(lane);
        isOver = lent.length + due.length === 0 && (this.isStopping || !hasMore);
      }
    } catch (error) {
      if (isUnavailable(error)) this.logger.warn({ lane }, 'deliveries wait for the database');
      else this.logger.error({ lane, err: error }, 'deliveries failed');
    }
    // This runs in the same tick as the last check, so a later wake-up starts a new loop. Deliveries still in memory become due when their
    // leases end.
    this.dropInMemory(lane);
    this.serving.delete(lane);
  }

  private hasInMemory(lane: string): boolean {
    return (this.lent.get(lane)?.length ?? 0) > 0;
  }

  /**
   * Drops in-memory deliveries that are no longer pending in the database. While they waited, any replica may have barred the partner or
   * removed the webhook.
   */
  private async dropWithdrawn(lane: string): Promise<void> {
    const lent = this.lent.get(lane) ?? [];
    const ids = lent.map(({ deliveryId }) => deliveryId);
    const pending = await this.transactions.run(SYSTEM, (tx) => pendingAmong(tx, ids));
    // Filters only the deliveries that were checked, because more may have been handed over during the query.
    const asked = lent.splice(0, ids.length);
    lent.unshift(...asked.filter(({ deliveryId }) => pending.has(deliveryId)));
    this.leases.release(asked.filter(({ deliveryId }) => !pending.has(deliveryId)));
  }

  /** Drops the deliveries that were handed over but not attempted, and returns their ids. */
  private dropInMemory(lane: string): string[] {
    const lent = this.lent.get(lane) ?? [];
    this.lent.delete(lane);
    this.leases.release(lent);
    return lent.map(({ deliveryId }) => deliveryId);
  }

  /** Records the sent deliveries and leases the next ones in one commit, because two commits would double the wait. */
  private async recordAndLeaseNext(
    lane: string,
    sent: readonly LeasedDelivery[],
    at: Date,
    limit: number,
  ): Promise<readonly LeasedDelivery[]> {
    if (sent.length + limit === 0) return [];
    if (limit > 0) this.backlogged.delete(lane);
    const due = await this.transactions.run(SYSTEM, async (tx) => {
      const ids = sent.map(({ deliveryId }) => deliveryId);
      if (ids.length > 0) await markSent(tx, ids, at);
      if (sent.some(({ failing }) => failing)) await this.receivers.succeeded(tx, lane);
      await this.receivers.onDelivered(tx, sent, at);
      return limit === 0 ? [] : leaseDeliveries(tx, lane, at, new Date(at.getTime() + LEASE_MS), limit);
    });
    if (due.length === limit && limit > 0) this.backlogged.add(lane);
    return due;
  }

  /** A failing receiver is paused, so its remaining deliveries go back to the database. */
  private async returnToDatabase(lane: string, at: Date): Promise<void> {
    const ids = this.dropInMemory(lane);
    if (ids.length > 0) await this.transactions.run(SYSTEM, (tx) => releaseDeliveries(tx, ids, at));
  }

  /** Returns the deliveries that arrived. Each failure is recorded separately. */
  private async send(due: readonly LeasedDelivery[], begunAt: Date): Promise<readonly LeasedDelivery[]> {
    this.leases.hold(due);
    const attempts = await Promise.all(due.map(async (delivery) => ({ delivery, failure: await this.attempt(delivery) })));
    this.leases.release(due);
    const acceptedOthers = attempts.some(({ failure }) => failure === null);
    for (const { delivery, failure } of attempts) if (failure !== null) await this.failed(delivery, failure, begunAt, acceptedOthers);
    return attempts.flatMap(({ delivery, failure }) => (failure === null ? [delivery] : []));
  }

  /** Returns null if the delivery arrived. */
  private async attempt(delivery: LeasedDelivery): Promise<SendFailure | null> {
    try {
      await this.sendByChannel(delivery);
      return null;
    } catch (error) {
      if (error instanceof SendFailure) return error;
      this.logger.error({ deliveryId: delivery.deliveryId, err: error }, 'a delivery could not be attempted');
      return new SendFailure('not-sent', { of: 'message' });
    }
  }

  private sendByChannel(delivery: LeasedDelivery): Promise<void> {
    switch (delivery.channel) {
      case 'email':
        return this.mail.send(delivery);
      case 'sms':
        return this.sms.send(delivery);
      case 'webhook':
        return this.webhooks.send(delivery);
      case 'letter':
        return this.letters.send(delivery);
      default:
        return delivery.channel satisfies never;
    }
  }

  private async failed(delivery: LeasedDelivery, error: SendFailure, begunAt: Date, acceptedOthers: boolean): Promise<void> {
    const { deliveryId, attempts } = delivery;
    const { failure, meaning } = error;
    const at = this.clock.now();
    const next = nextAttempt(delivery, meaning, at);
    const isUnheard = next === null || isPresumedUndelivered(delivery, meaning, at);
    if (next === null) this.logger.error({ deliveryId, failure, attempts }, 'a delivery is given up');
    await this.transactions.run(SYSTEM, async (tx) => {
      await markFailed(tx, deliveryId, failure, next);
      if (meaning.isUnanswered === true) await countUnanswered(tx, deliveryId);
      if (countsAgainstHost(delivery, meaning, acceptedOthers)) await this.receivers.failed(tx, delivery, meaning, begunAt);
      if (isUnheard && !delivery.isUnheard) await this.receivers.onUndelivered(tx, delivery, error, at);
      // Treats the delivery as abandoned if the webhook is gone, because the webhook has just been disabled and its pending delivery
      // notifies nobody.
      if (meaning.isGone === true) await this.receivers.onAbandoned(tx, delivery.content, at);
    });
    if (next === null) abandonedTotal.inc({ channel: delivery.channel });
  }
}
