import { Injectable } from '@nestjs/common';
import { ALERTS, AttentionRaised, HOUR_MS, messageOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';

/**
 * Raises the replay mismatch alert (AL-23) when a stored review no longer replays identically. The data or the program was changed, which
 * needs immediate investigation.
 */
@Injectable()
export class MismatchAlert {
  constructor(
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async raise(tx: Tx, caseRef: string, reviewId: string): Promise<void> {
    const at = this.clock.now();
    const { severity, audience, acknowledgeWithin } = ALERTS['AL-23'];
    await this.outbox.add(tx, [
      messageOf(AttentionRaised, {
        code: 'AL-23',
        severity,
        dedupeKey: `AL-23:${reviewId}`,
        caseRef,
        country: null,
        dueAt: new Date(at.getTime() + acknowledgeWithin.hours * HOUR_MS).toISOString(),
        audience: audience.map((role) => ({ role })),
        reasons: ['replay'],
        at: at.toISOString(),
      }),
    ]);
  }
}
