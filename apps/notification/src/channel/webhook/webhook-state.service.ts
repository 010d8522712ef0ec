import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { Webhook } from './webhook.entity.js';

/** Handles the automatic state changes of webhooks. */
@Injectable()
export class WebhookState {
  /** Disables a webhook. Its waiting deliveries are kept, and are sent when the owner enables it again. */
  async disable(tx: Tx, webhookId: string, reason: 'gone' | 'not-delivering', at: Date): Promise<void> {
    await tx.getRepository(Webhook).update({ webhookId, state: 'active' }, { state: 'disabled', disabledAt: at, disabledReason: reason });
  }

  /** Returns the webhook's owner as an alert audience. */
  async audienceOf(tx: Tx, webhookId: string): Promise<{ role: string; organisation: string }[]> {
    const owner = await tx.getRepository(Webhook).findOneBy({ webhookId });
    return owner?.roles.slice(0, 10).map((role) => ({ role, organisation: owner.organisation })) ?? [];
  }
}
