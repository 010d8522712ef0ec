import { Injectable } from '@nestjs/common';
import { afterCommit } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { newId } from '@safeguard/platform';
import { isOfIntake } from '../channel/outgoing.js';
import type { PushChannel } from '../channel/outgoing.js';
import type { Subscription } from '../subscription/match-subscriptions.js';
import type { Reading } from '../text/notice-lines.js';
import { OF_NO_CASE } from '../text/notice.js';
import type { Notice } from '../text/notice.js';
import { LEASE_MS } from './back-off.js';
import { insertDeliveries } from './delivery.queries.js';
import type { DeliveryWrite, TakenDelivery } from './delivery.queries.js';
import { timingOf } from './due-at.js';
import { Wake } from './wake.service.js';

export interface Occasion {
  readonly occasion: string;
  readonly notice: Notice;
  readonly to: readonly (Subscription & { readonly isAway?: boolean })[];
}

/** Somebody who is told at once and by no wish of their own: a contact on duty. */
export interface DutyOccasion {
  readonly occasion: string;
  readonly notice: Notice;
  readonly contact: Reading &
    Required<Pick<DeliveryWrite, 'calledAs'>> & { readonly recipient: string; readonly channel: 'email' | 'sms'; readonly address: string };
}

/** Everybody's queue: a webhook has its own, mail and text messages have one each, since one provider takes them all. */
export const laneOf = (channel: PushChannel, webhookId: string | null): string => (webhookId === null ? channel : `webhook:${webhookId}`);

const LETTER: Omit<Notice, 'code'> = { kind: 'event', ...OF_NO_CASE };

/** What is to be told, as rows: written with its cause, sent afterwards, tried again until it arrived or is given up for good. */
@Injectable()
export class DeliveryService {
  constructor(private readonly wake: Wake) {}

  /** Inside the transaction of the cause: no alert without its deliveries, no delivery without its alert. */
  async write(tx: Tx, occasions: readonly Occasion[], at: Date): Promise<void> {
    await this.insert(
      tx,
      occasions.flatMap((occasion) => occasion.to.flatMap((subscription) => writeOf(occasion, subscription, at))),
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

  /** Letters of other services. Nothing is known here but their ids, which are the deliveries' too, and the type that says whose they are. */
  async writeLetters(tx: Tx, letterIds: readonly string[], code: string, at: Date): Promise<void> {
    const content = { ...LETTER, code };
    // A service that is away, and gives no texts, holds up its own letters alone.
    const lane = isOfIntake(content) ? 'letter:intake' : 'letter';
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

  /** Answers with the id of the delivery. */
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
    const taken = await insertDeliveries(tx, rows, at, { lent: this.lend(due), until: new Date(at.getTime() + LEASE_MS) });
    afterCommit(tx, () => {
      const lent = due.filter(({ deliveryId }) => taken.has(deliveryId)).map((row) => takenOf(row, at));
      this.wake.ring(
        lent,
        due.filter(({ deliveryId }) => !taken.has(deliveryId)).map(({ lane }) => lane),
      );
    });
  }

  /** As many for each webhook as can be sent as soon as they are committed. The rest waits in the table, where what is urgent overtakes. */
  private lend(due: readonly DeliveryWrite[]): string[] {
    const room = new Map<string, number>();
    return due.flatMap(({ channel, lane, deliveryId }) => {
      if (channel !== 'webhook') return [];
      const left = room.get(lane) ?? this.wake.room(lane);
      room.set(lane, left - 1);
      return left > 0 ? [deliveryId] : [];
    });
  }
}

const takenOf = ({ language, timeZone, ...row }: DeliveryWrite, createdAt: Date): TakenDelivery => ({
  ...row,
  reading: { language, timeZone },
  createdAt,
  attempts: 1,
  unanswered: 0,
  failing: false,
  isUnheard: false,
});

/** Whoever may have left learns that there is something, and nothing of the case before they sign in. */
const withoutCase = (notice: Notice): Notice => ({ ...notice, caseRef: null, country: null, dueAt: null });

function writeOf({ occasion, notice }: Occasion, subscription: Occasion['to'][number], at: Date): DeliveryWrite[] {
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
