import { Injectable } from '@nestjs/common';
import { AttentionCleared, messageOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { expiredInvitationAlerts } from './clearing.queries.js';

/** Closes the alerts of expired invitations. The issuer sends no messages, so it cannot do that itself. */
@Injectable()
export class ExpiryService {
  constructor(
    private readonly transactions: Transactions,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Closes the alerts of expired invitations. Returns 0, because one run closes all of them. */
  closeExpired(): Promise<number> {
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const keys = await expiredInvitationAlerts(tx, at);
      await this.outbox.add(
        tx,
        keys.map((dedupeKey) => messageOf(AttentionCleared, { dedupeKey, at: at.toISOString() })),
      );
      return 0;
    });
  }
}
