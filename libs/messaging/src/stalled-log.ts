import { Logger } from '@nestjs/common';
import { ALERTS, AttentionRaised, HOUR_MS, messageOf } from '@safeguard/contracts';
import type { ServiceName } from '@safeguard/contracts';
import { SYSTEM } from '@safeguard/persistence';
import type { Transactions, Tx } from '@safeguard/persistence';
import type { Clock } from '@safeguard/platform';
import type { Outbox } from './outbox.js';

/** Returns the oldest entry that still waits for its number in the audit log, or null. */
async function firstWaiting(tx: Tx): Promise<string | null> {
  const [row] = await tx.query<{ first: string | null }[]>('SELECT min(audit_entry_id)::text AS first FROM audit_pending');
  return row?.first ?? null;
}

/**
 * Raises AL-23 if this service's audit log stops growing. Entries that are not yet in the log can be changed without trace, so an attacker
 * would try to stall it.
 */
export class StalledLog {
  private readonly logger = new Logger('StalledLog');
  private waiting: string | null = null;
  private alertedEntry: string | null = null;

  constructor(
    private readonly service: ServiceName,
    private readonly transactions: Transactions,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Runs once a minute. An entry that was already waiting at the last check has waited too long. Never rejects. */
  async check(): Promise<void> {
    try {
      const first = await this.transactions.run(SYSTEM, firstWaiting);
      if (first !== null && first === this.waiting && first !== this.alertedEntry) {
        await this.transactions.run(SYSTEM, (tx) => this.outbox.add(tx, [this.alert(first)]));
        this.alertedEntry = first;
      }
      this.waiting = first;
    } catch (error) {
      this.logger.error({ err: error }, 'whether the audit log goes on is not known');
    }
  }

  private alert(first: string): AttentionRaised {
    const at = this.clock.now();
    const { severity, audience, acknowledgeWithin } = ALERTS['AL-23'];
    return messageOf(AttentionRaised, {
      code: 'AL-23',
      severity,
      dedupeKey: `AL-23:${this.service}:${first}`,
      caseRef: null,
      country: null,
      dueAt: new Date(at.getTime() + acknowledgeWithin.hours * HOUR_MS).toISOString(),
      audience: audience.map((role) => ({ role })),
      reasons: [this.service, 'audit-log'],
      at: at.toISOString(),
    });
  }
}
