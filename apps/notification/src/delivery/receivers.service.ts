import { Injectable } from '@nestjs/common';
import { ALERTS, AttentionCleared, AttentionRaised, messageOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { lockName } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { unreachableAudienceAlerts } from '../routing/alert-messages.js';
import type { SendFailure } from '../channel/send-failure.js';
import { activeCutoff } from '../routing/presence/presence.service.js';
import type { Content } from '../text/notice.js';
import { WebhookState } from '../channel/webhook/webhook-state.service.js';
import { blockMs, DEAD_AFTER_MS, DISABLED_AFTER_MS } from './back-off.js';
import type { LeasedDelivery } from './delivery.queries.js';
import { blockReceiver, countFailure, endFailure } from './receiver.queries.js';
import { evidenceLetterOutcome, letterSent, letterUnsent } from './unsent-letter.js';
import { markPresumedUndelivered, escalateIfUnnotified, readUnnotifiedAlert } from './unnotified.queries.js';

const CODE = 'AL-28' as const;

/**
 * Tracks whether receivers accept deliveries. A failing receiver is paused for growing intervals. A dead one raises an alert, which reaches
 * people through their other channels.
 */
@Injectable()
export class Receivers {
  constructor(
    private readonly webhooks: WebhookState,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async failed(
    tx: Tx,
    { lane, webhookId }: { readonly lane: string; readonly webhookId: string | null },
    { of, isGone = false, mayTakeOthers = false, retryAfterMs = 0 }: SendFailure['meaning'],
    begunAt: Date,
  ): Promise<void> {
    const at = this.clock.now();
    const failing = await countFailure(tx, lane, begunAt, at);
    if (failing === undefined) return;
    const failingMs = at.getTime() - failing.failingSince.getTime();
    if (webhookId !== null && (isGone || failingMs >= DISABLED_AFTER_MS)) {
      await blockReceiver(tx, lane, null);
      await this.webhooks.disable(tx, webhookId, isGone ? 'gone' : 'not-delivering', at);
      await this.raise(tx, lane, webhookId, 'webhook-disabled', at);
      return;
    }
    const pauseMs = of === 'host' && !mayTakeOthers ? blockMs(failing.failures, webhookId === null) : 0;
    await blockReceiver(tx, lane, new Date(at.getTime() + Math.max(pauseMs, retryAfterMs)));
    if (failingMs >= DEAD_AFTER_MS) await this.raise(tx, lane, webhookId, 'not-delivering', at);
  }

  /** Handles a delivery that is abandoned or presumed undelivered, by notifying someone who can act instead. */
  async onUndelivered(tx: Tx, delivery: LeasedDelivery, failure: SendFailure, at: Date): Promise<void> {
    await markPresumedUndelivered(
      tx,
      delivery.deliveryId,
      alertsIn(delivery.content).map(({ alertId }) => alertId),
    );
    if (delivery.channel === 'letter')
      await this.outbox.add(tx, [letterUnsent(delivery, failure, at), ...evidenceLetterOutcome(delivery, true)]);
    else await this.onAbandoned(tx, delivery.content, at);
  }

  /** Clears the alerts of letters that were sent after all, or are no longer needed. */
  async onDelivered(tx: Tx, sent: readonly LeasedDelivery[], at: Date): Promise<void> {
    const late = sent
      .filter(({ channel, isUnheard }) => channel === 'letter' && isUnheard)
      .flatMap((letter) => [letterSent(letter, at), ...evidenceLetterOutcome(letter, false)]);
    if (late.length > 0) await this.outbox.add(tx, late);
  }

  /**
   * Handles an address that was counted as notified but was not reached. If no other recipient remains, the alert is escalated. If it was
   * already escalated, operators are alerted.
   */
  onAbandoned(tx: Tx, content: Content, at: Date): Promise<void> {
    return this.escalateUnsent(tx, alertsIn(content), at);
  }

  async escalateUnsent(tx: Tx, unsent: readonly { readonly kind: string; readonly alertId: string }[], at: Date): Promise<void> {
    for (const { kind, alertId } of unsent) {
      // Without the lock, two deliveries that are abandoned concurrently would each assume that the other still notifies somebody.
      await lockName(tx, `given-up:${alertId}`);
      if (kind === 'raised') await escalateIfUnnotified(tx, alertId, activeCutoff(at), at);
      else await this.outbox.add(tx, unreachableAudienceAlerts(await readUnnotifiedAlert(tx, alertId, activeCutoff(at)), at));
    }
  }

  async succeeded(tx: Tx, lane: string): Promise<void> {
    const since = await endFailure(tx, lane);
    if (since === undefined) return;
    const at = this.clock.now().toISOString();
    await this.outbox.add(
      tx,
      ['not-delivering', 'webhook-disabled'].map((reason) => messageOf(AttentionCleared, { dedupeKey: keyOf(lane, reason), at })),
    );
  }

  /** Alerts operators and, for a webhook, its owner. */
  private async raise(tx: Tx, lane: string, webhookId: string | null, reason: string, at: Date): Promise<void> {
    const owner = webhookId === null ? [] : await this.webhooks.audienceOf(tx, webhookId);
    const audience = [...ALERTS[CODE].audience.map((role) => ({ role })), ...owner];
    const { severity } = ALERTS[CODE];
    const cause = { code: CODE, severity, dedupeKey: keyOf(lane, reason), reasons: [reason] };
    const noCase = { caseRef: null, country: null, dueAt: null };
    await this.outbox.add(tx, [messageOf<AttentionRaised>(AttentionRaised, { ...cause, ...noCase, audience, at: at.toISOString() })]);
  }
}

const keyOf = (lane: string, reason: string): string => `${CODE}:${lane}:${reason}`;

/** Returns the alerts in lock order. */
const alertsIn = (content: Content) =>
  (content.kind === 'digest' ? content.items : [content])
    .flatMap(({ kind, alertId }) => (alertId === null ? [] : [{ kind, alertId }]))
    .sort((a, b) => a.alertId.localeCompare(b.alertId));
