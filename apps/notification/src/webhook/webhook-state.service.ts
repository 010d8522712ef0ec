import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { Webhook } from './webhook.entity.js';

/** What happens to webhooks without anybody asking. */
@Injectable()
export class WebhookState {
  /** What waits for it is kept: it is sent when its owner switches it on again. */
  async disable(tx: Tx, webhookId: string, reason: 'gone' | 'not-delivering', at: Date): Promise<void> {
    await tx.getRepository(Webhook).update({ webhookId, state: 'active' }, { state: 'disabled', disabledAt: at, disabledReason: reason });
  }

  /** Whoever keeps it, as alerts address people. */
  async audienceOf(tx: Tx, webhookId: string): Promise<{ role: string; organisation: string }[]> {
    const owner = await tx.getRepository(Webhook).findOneBy({ webhookId });
    return owner?.roles.slice(0, 10).map((role) => ({ role, organisation: owner.organisation })) ?? [];
  }
}
