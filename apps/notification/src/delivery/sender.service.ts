import { Injectable, Logger } from '@nestjs/common';
import type { BeforeApplicationShutdown } from '@nestjs/common';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock, isUnavailable } from '@safeguard/platform';
import { LetterClient } from '../channel/letter.client.js';
import { MailClient } from '../channel/mail.client.js';
import { SendFailure } from '../channel/send-failure.js';
import { SmsClient } from '../channel/sms.client.js';
import { WebhookClient } from '../channel/webhook.client.js';
import { countsAgainstHost, isInDoubt, LEASE_MS, nextAttempt } from './back-off.js';
import { abandonedTotal } from './delivery-metrics.service.js';
import { countUnanswered, dueLanes, giveBack, markFailed, markSent, pendingAmong, takeDeliveries } from './delivery.queries.js';
import type { TakenDelivery } from './delivery.queries.js';
import { Leases } from './leases.service.js';
import { Receivers } from './receivers.service.js';
import { Wake } from './wake.service.js';
import type { Sending } from './wake.service.js';
import { NotificationConfig } from '../notification.config.js';

/** At once to one receiver. */
const AT_ONCE = 20;
/** Handed over for one receiver and not sent yet; what comes on top waits in the database. */
const MOST_LENT = 64;
/** Receivers served at the same time; each holds a few connections at most. Mail, messages, letters and one webhook of each organisation come on top: anybody may keep webhooks busy. */
const MOST_LANES = 200;
/** A mail host may take longer than a stop. A process that is ended meanwhile has not noted what arrived, which would be sent again. */
const HANG_UP_AFTER_MS = 8_000;

/**
 * Sends what is due, each receiver by itself: one that hangs holds up its own queue and nobody else's. What a process had in
 * hand when it died is due again when its lease ends, under the same id.
 */
@Injectable()
export class Sender implements BeforeApplicationShutdown, Sending {
  private readonly logger = new Logger(Sender.name);
  private readonly serving = new Map<string, Promise<void>>();
  /** Handed over right after the commit, by receiver. */
  private readonly lent = new Map<string, TakenDelivery[]>();
  /** Receivers for which something lies in the database: nothing may overtake it. */
  private readonly behind = new Set<string>();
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

  /** Begins with every receiver that something is due for; waits for none. Returns 0: one round begins all. */
  async begin(): Promise<number> {
    if (this.isStopping) return 0;
    await this.leases.renew();
    const free = Math.max(0, MOST_LANES - this.serving.size);
    const serving = [...this.serving.keys()];
    const lanes = await this.transactions.run(SYSTEM, (tx) => dueLanes(tx, this.clock.now(), serving, free));
    for (const lane of lanes) this.beginWith(lane);
    return 0;
  }

  private beginWith(lane: string): void {
    if (!this.serving.has(lane)) this.serving.set(lane, this.serve(lane));
  }

  room(lane: string): number {
    const isFull = this.serving.size >= MOST_LANES && !this.serving.has(lane);
    return this.isStopping || isFull || this.behind.has(lane) ? 0 : MOST_LENT - (this.lent.get(lane)?.length ?? 0);
  }

  /** Right after the commit, so that nobody waits for the next look; rounds follow each other and never run side by side. */
  woken(lent: readonly TakenDelivery[], lanes: readonly string[]): void {
    this.leases.hold(lent);
    for (const delivery of lent) {
      const waiting = this.lent.get(delivery.lane);
      if (waiting === undefined) this.lent.set(delivery.lane, [delivery]);
      else waiting.push(delivery);
    }
    for (const { lane } of lent) this.beginWith(lane);
    for (const lane of lanes) this.behind.add(lane);
    // Who serves a receiver looks again before it ends.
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

  /** Until nothing is on its way any more. */
  async idle(): Promise<void> {
    await this.round;
    while (this.serving.size > 0) await Promise.all(this.serving.values());
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.stop(HANG_UP_AFTER_MS);
  }

  async stop(patienceMs: number): Promise<void> {
    this.isStopping = true;
    const patience = setTimeout(() => {
      this.mail.hangUp();
    }, patienceMs);
    await this.idle();
    clearTimeout(patience);
  }

  private async serve(lane: string): Promise<void> {
    try {
      let sent: readonly TakenDelivery[] = [];
      for (let isOver = false; !isOver;) {
        const at = this.clock.now();
        const lent = this.lent.get(lane)?.splice(0, AT_ONCE) ?? [];
        // What was handed over leaves while what arrived before is noted; the database is asked for more when nothing is in hand.
        const most = lent.length > 0 || this.isStopping ? 0 : AT_ONCE;
        const [arrived, due] = await Promise.all([this.send(lent, at), this.goOn(lane, sent, at, most)]);
        if (arrived.length < lent.length || this.isStopping) await this.giveBack(lane, at);
        sent = [...arrived, ...(await this.send(due, at))];
        if (this.hasLent(lane)) await this.dropWithdrawn(lane);
        const hasMore = this.behind.has(lane) || this.hasLent(lane);
        isOver = lent.length + due.length === 0 && (this.isStopping || !hasMore);
      }
    } catch (error) {
      if (isUnavailable(error)) this.logger.warn({ lane }, 'deliveries wait for the database');
      else this.logger.error({ lane, err: error }, 'deliveries failed');
    }
    // In the same step as the last look: whoever is woken from now on begins anew. What is still in hand is due again with its lease.
    this.letGo(lane);
    this.serving.delete(lane);
  }

  private hasLent(lane: string): boolean {
    return (this.lent.get(lane)?.length ?? 0) > 0;
  }

  /** While it waited its turn a partner may have been barred, or the webhook removed, at any replica: only the rows say so. */
  private async dropWithdrawn(lane: string): Promise<void> {
    const lent = this.lent.get(lane) ?? [];
    const ids = lent.map(({ deliveryId }) => deliveryId);
    const pending = await this.transactions.run(SYSTEM, (tx) => pendingAmong(tx, ids));
    // More may have been handed over meanwhile.
    const asked = lent.splice(0, ids.length);
    lent.unshift(...asked.filter(({ deliveryId }) => pending.has(deliveryId)));
    this.leases.release(asked.filter(({ deliveryId }) => !pending.has(deliveryId)));
  }

  /** Of what was handed over and not attempted; answers the ids. */
  private letGo(lane: string): string[] {
    const lent = this.lent.get(lane) ?? [];
    this.lent.delete(lane);
    this.leases.release(lent);
    return lent.map(({ deliveryId }) => deliveryId);
  }

  /** Notes what arrived and takes what is next, in one commit: two would make everybody wait twice. */
  private async goOn(lane: string, sent: readonly TakenDelivery[], at: Date, most: number): Promise<readonly TakenDelivery[]> {
    if (sent.length + most === 0) return [];
    if (most > 0) this.behind.delete(lane);
    const due = await this.transactions.run(SYSTEM, async (tx) => {
      const ids = sent.map(({ deliveryId }) => deliveryId);
      if (ids.length > 0) await markSent(tx, ids, at);
      if (sent.some(({ failing }) => failing)) await this.receivers.succeeded(tx, lane);
      await this.receivers.arrived(tx, sent, at);
      return most === 0 ? [] : takeDeliveries(tx, lane, at, new Date(at.getTime() + LEASE_MS), most);
    });
    if (due.length === most && most > 0) this.behind.add(lane);
    return due;
  }

  /** A receiver that takes nothing is left alone, and so is the rest of what was handed over for it. */
  private async giveBack(lane: string, at: Date): Promise<void> {
    const ids = this.letGo(lane);
    if (ids.length > 0) await this.transactions.run(SYSTEM, (tx) => giveBack(tx, ids, at));
  }

  /** Answers those that arrived; each failure is noted by itself. */
  private async send(due: readonly TakenDelivery[], begunAt: Date): Promise<readonly TakenDelivery[]> {
    this.leases.hold(due);
    const attempts = await Promise.all(due.map(async (delivery) => ({ delivery, failure: await this.attempt(delivery) })));
    this.leases.release(due);
    const tookOthers = attempts.some(({ failure }) => failure === null);
    for (const { delivery, failure } of attempts) if (failure !== null) await this.failed(delivery, failure, begunAt, tookOthers);
    return attempts.flatMap(({ delivery, failure }) => (failure === null ? [delivery] : []));
  }

  /** Null when it arrived. */
  private async attempt(delivery: TakenDelivery): Promise<SendFailure | null> {
    try {
      await this.pass(delivery);
      return null;
    } catch (error) {
      if (error instanceof SendFailure) return error;
      this.logger.error({ deliveryId: delivery.deliveryId, err: error }, 'a delivery could not be attempted');
      return new SendFailure('not-sent', { of: 'message' });
    }
  }

  private pass(delivery: TakenDelivery): Promise<void> {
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

  private async failed(delivery: TakenDelivery, error: SendFailure, begunAt: Date, tookOthers: boolean): Promise<void> {
    const { deliveryId, attempts } = delivery;
    const { failure, meaning } = error;
    const at = this.clock.now();
    const next = nextAttempt(delivery, meaning, at);
    const isUnheard = next === null || isInDoubt(delivery, meaning, at);
    if (next === null) this.logger.error({ deliveryId, failure, attempts }, 'a delivery is given up');
    await this.transactions.run(SYSTEM, async (tx) => {
      await markFailed(tx, deliveryId, failure, next);
      if (meaning.isUnanswered === true) await countUnanswered(tx, deliveryId);
      if (countsAgainstHost(delivery, meaning, tookOthers)) await this.receivers.failed(tx, delivery, meaning, begunAt);
      if (isUnheard && !delivery.isUnheard) await this.receivers.unheard(tx, delivery, error, at);
      // A webhook that is gone is switched off by now: what it keeps tells nobody.
      if (meaning.isGone === true) await this.receivers.givenUp(tx, delivery.content, at);
    });
    if (next === null) abandonedTotal.inc({ channel: delivery.channel });
  }
}
