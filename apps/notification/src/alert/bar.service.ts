import { Injectable } from '@nestjs/common';
import type { BarsChanged, PartnerKeptAway } from '@safeguard/contracts';
import { erasedAmong, Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { alertSettled } from '../routing/alert-messages.js';
import { AlertService } from './alert.service.js';
import {
  casesNotifiedTo,
  closeForBarredPartners,
  dropFromDigests,
  dropWaiting,
  recordBars,
  recordExcludedPartners,
} from './bar.queries.js';
import { raiseAgain } from './hand-over.service.js';

/**
 * Closes a barred partner's alerts as if their cause were resolved. If they vanished, the partner could infer what the person said. They
 * are raised again for all other recipients.
 */
@Injectable()
export class BarService {
  constructor(
    private readonly alerts: AlertService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async onBarsChanged(tx: Tx, messages: readonly BarsChanged[]): Promise<void> {
    const caseRefs = messages.map(({ caseRef }) => caseRef);
    const erased = await erasedAmong(tx, caseRefs);
    await recordBars(
      tx,
      messages.filter(({ caseRef }) => !erased.has(caseRef.toLowerCase())),
    );
    await this.excludeFrom(tx, caseRefs);
  }

  /** A partner that is suspended, or has a conflict of interest, is excluded from every case until it is reinstated. */
  async onPartnersExcluded(tx: Tx, messages: readonly PartnerKeptAway[]): Promise<void> {
    const out = await recordExcludedPartners(tx, messages);
    if (out.length > 0) await this.excludeFrom(tx, await casesNotifiedTo(tx, out, this.clock.now()));
  }

  private async excludeFrom(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    const at = this.clock.now();
    const closed = await closeForBarredPartners(tx, caseRefs, at);
    await dropWaiting(tx, caseRefs);
    await dropFromDigests(tx, caseRefs);
    await this.outbox.add(
      tx,
      closed.map((alert) => alertSettled(alert, at)),
    );
    await raiseAgain(
      this.alerts,
      tx,
      closed.filter(({ isSeenTo }) => !isSeenTo),
    );
  }
}
