import { Injectable } from '@nestjs/common';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { SupportCaseService } from '../support-request/support-case.service.js';
import { partnerAudience, attentionCleared, attentionRaised } from '../support-request/support-messages.js';
import { SupportOutbox } from '../support-request/support-outbox.service.js';
import { shareArrivals } from './booked-arrival.queries.js';
import type { SharedArrival } from './booked-arrival.queries.js';

const bookedKey = (offerId: string, arrivesAt: Date): string => `AL-66:${offerId}:${arrivesAt.getTime().toString(36)}`;

function alertsOf(shared: SharedArrival, at: Date): object[] {
  const { offerId, caseRef, authority, country, arrivesAt, before, isAhead } = shared;
  const alert = { code: 'AL-66', severity: 'info', caseRef, authority, country, audience: partnerAudience(shared), reasons: [] } as const;
  return [
    ...(before === null ? [] : [attentionCleared(bookedKey(offerId, before), at)]),
    ...(arrivesAt === null || !isAhead ? [] : [attentionRaised({ ...alert, dedupeKey: bookedKey(offerId, arrivesAt) }, at)]),
  ];
}

/** Tells the lead and the receiving partner when the person arrives, once the return is approved and the person consents (CN-02). */
@Injectable()
export class BookedArrivalService {
  constructor(
    private readonly cases: SupportCaseService,
    private readonly outbox: SupportOutbox,
    private readonly clock: Clock,
  ) {}

  /**
   * Shares the booked arrival time with partners, after the time or the permission to share it may have changed. The cases must be locked.
   * A departure is announced in a separate e-mail.
   */
  async share(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    const changed = caseRefs.length === 0 ? [] : await shareArrivals(tx, caseRefs);
    if (changed.length === 0) return;
    const at = this.clock.now();
    const toMail = changed.filter(({ isAhead }) => isAhead).map(({ offerId }) => offerId);
    await this.cases.sendLetters(tx, toMail, 'kept', at, { news: 'arrival-time' });
    await this.outbox.add(
      tx,
      changed.flatMap((shared) => alertsOf(shared, at)),
    );
  }
}
