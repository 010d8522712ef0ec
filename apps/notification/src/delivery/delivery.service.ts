import { Injectable } from '@nestjs/common';
import { afterCommit } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { isEvidenceLetter } from '../channel/outgoing.js';
import type { PushChannel } from '../channel/outgoing.js';
import type { Subscription } from '../routing/subscription/match-subscriptions.js';
import type { ReaderLocale } from '../text/notice-lines.js';
import { NO_CASE_FIELDS } from '../text/notice.js';
import type { Notice } from '../text/notice.js';
import { LEASE_MS } from './back-off.js';
import { insertDeliveries } from './delivery.queries.js';
import type { DeliveryWrite, LeasedDelivery } from './delivery.queries.js';
import { timingOf } from '../routing/due-at.js';
import { Wake } from './wake.service.js';

export interface Occasion {
  readonly occasion: string;
  readonly notice: Notice;
  readonly to: readonly (Subscription & { readonly isAway?: boolean })[];
}

/** A notice for a duty contact, who is notified immediately and without a subscription. */
export interface DutyOccasion {
  readonly occasion: string;
  readonly notice: Notice;
  readonly contact: ReaderLocale &
    Required<Pick<DeliveryWrite, 'calledAs'>> & { readonly recipient: string; readonly channel: 'email' | 'sms'; readonly address: string };
}

/** Returns a delivery's queue. Each webhook has its own. Mail and text messages have one each, because one provider handles them all. */
export const laneOf = (channel: PushChannel, webhookId: string | null): string => (webhookId === null ? channel : `webhook:${webhookId}`);

const LETTER: Omit<Notice, 'code'> = { kind: 'event', ...NO_CASE_FIELDS };

/** Writes deliveries in the transaction of their cause. They are sent afterwards, and retried until they arrive or are abandoned. */
@Injectable()
export class DeliveryService {
  constructor(private readonly wake: Wake) {}

  /** Runs in the transaction of the cause, so that an alert and its deliveries are committed together. */
  async write(tx: Tx, occasions: readonly Occasion[], at: Date): Promise<void> {
    await this.insert(
      tx,
      occasions.flatMap((occasion) => occasion.to.flatMap((subscription) => toDeliveryWrites(occasion, subscription, at))),
      at,
    );
  }

  async writeDuty(tx: Tx, occasions: readonly DutyOccasion[], at: Date): Promise<void> {
    await this.insert(
      tx,
      occasions.map(({ occasion, notice, contact: { recipient, channel, address, calledAs, language, timeZone } }) => ({
        deliveryId: newId(),
        subscriptionId: null,
        webhookId: null,
        recipient,
        occasion,
        channel,
        lane: laneOf(channel, null),
        address,
        calledAs,
        language,
        timeZone,
        content: notice,
        state: 'pending' as const,
        attemptAt: at,
      })),
      at,
    );
  }

  /**
   * Queues letters of other services. This service knows only their ids, which are also the delivery ids, and the message type, which
   * identifies the author.
   */
  async writeLetters(tx: Tx, letterIds: readonly string[], code: string, at: Date): Promise<void> {
    const content = { ...LETTER, code };
    // Each authoring service has its own lane, so that its outage delays only its own letters.
    const lane = isEvidenceLetter(content) ? 'letter:intake' : 'letter';
    await this.insert(
      tx,
      letterIds.map((letterId) => ({
        deliveryId: letterId,
        subscriptionId: null,
        webhookId: null,
        recipient: 'letter',
        occasion: `letter:${letterId}`,
        channel: 'letter' as const,
        lane,
        address: '',
        language: 'en',
        timeZone: 'UTC',
        content,
        state: 'pending' as const,
        attemptAt: at,
      })),
      at,
    );
  }

  /** Returns the delivery's id. */
  async writeTest(tx: Tx, webhookId: string, notice: Notice, at: Date): Promise<string> {
    const deliveryId = newId();
    const row = { deliveryId, subscriptionId: null, webhookId, recipient: `webhook:${webhookId}`, occasion: `test:${deliveryId}` };
    const how = { channel: 'webhook', lane: laneOf('webhook', webhookId), address: '', language: 'en', timeZone: 'UTC' } as const;
    const content = { ...notice, occurredAt: at.toISOString(), version: null };
    await this.insert(tx, [{ ...row, ...how, content, state: 'pending', attemptAt: at }], at);
    return deliveryId;
  }

  private async insert(tx: Tx, rows: readonly DeliveryWrite[], at: Date): Promise<void> {
    if (rows.length === 0) return;
    const isDue = ({ state, attemptAt }: DeliveryWrite): boolean => state === 'pending' && attemptAt <= at;
    const due = rows.filter(isDue);
    const leasedIds = await insertDeliveries(tx, rows, at, {
      lent: this.selectForImmediateSend(due),
      until: new Date(at.getTime() + LEASE_MS),
    });
    afterCommit(tx, () => {
      const lent = due.filter(({ deliveryId }) => leasedIds.has(deliveryId)).map((row) => toLeasedDelivery(row, at));
      this.wake.wakeSender(
        lent,
        due.filter(({ deliveryId }) => !leasedIds.has(deliveryId)).map(({ lane }) => lane),
      );
    });
  }

  /**
   * Chooses, for each webhook, as many deliveries as can be sent right after the commit. The rest wait in the table, where urgent ones go
   * first.
   */
  private selectForImmediateSend(due: readonly DeliveryWrite[]): string[] {
    const room = new Map<string, number>();
    return due.flatMap(({ channel, lane, deliveryId }) => {
      if (channel !== 'webhook') return [];
      const left = room.get(lane) ?? this.wake.freeCapacity(lane);
      room.set(lane, left - 1);
      return left > 0 ? [deliveryId] : [];
    });
  }
}

const toLeasedDelivery = ({ language, timeZone, ...row }: DeliveryWrite, createdAt: Date): LeasedDelivery => ({
  ...row,
  reading: { language, timeZone },
  createdAt,
  attempts: 1,
  unanswered: 0,
  failing: false,
  isUnheard: false,
});

/**
 * Removes the case details from a notice. A user who may have left learns only that there is an alert, and nothing about the case until
 * they sign in.
 */
const withoutCase = (notice: Notice): Notice => ({ ...notice, caseRef: null, country: null, dueAt: null });

function toDeliveryWrites({ occasion, notice }: Occasion, subscription: Occasion['to'][number], at: Date): DeliveryWrite[] {
  const { subscriptionId, channel, address, webhookId, language, timeZone, isAway = false } = subscription;
  if (channel === 'in-app') return [];
  const timing = timingOf(notice, at, subscription);
  return [
    {
      deliveryId: newId(),
      subscriptionId,
      webhookId,
      recipient: `subscription:${subscriptionId}`,
      occasion,
      channel,
      lane: laneOf(channel, webhookId),
      address: address ?? '',
      language,
      timeZone,
      content: isAway ? withoutCase(notice) : notice,
      state: timing.isCollected ? 'collected' : 'pending',
      attemptAt: timing.at,
    },
  ];
}
