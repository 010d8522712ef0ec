import { Injectable } from '@nestjs/common';
import type { BarsChanged, PartnerKeptAway } from '@safeguard/contracts';
import { erasedAmong, Outbox } from '@safeguard/messaging';
import type { Tx } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import { alertSettled } from './alert-messages.js';
import { AlertService } from './alert.service.js';
import { casesToldTo, closeOfBarred, dropFromDigests, dropWaiting, noteBars, notePartnersOut } from './bar.queries.js';
import { raiseAnew } from './hand-over.service.js';

/**
 * A partner that is kept from a case finds its alerts closed, as when their cause is gone: if they vanished it could tell what she said.
 * For everybody else they go on as new ones.
 */
@Injectable()
export class BarService {
  constructor(
    private readonly alerts: AlertService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  async hear(tx: Tx, messages: readonly BarsChanged[]): Promise<void> {
    const caseRefs = messages.map(({ caseRef }) => caseRef);
    const erased = await erasedAmong(tx, caseRefs);
    await noteBars(
      tx,
      messages.filter(({ caseRef }) => !erased.has(caseRef.toLowerCase())),
    );
    await this.keepFrom(tx, caseRefs);
  }

  /** A partner that is suspended, or has a conflict of interest, is kept from every case until it is back. */
  async hearOfPartners(tx: Tx, messages: readonly PartnerKeptAway[]): Promise<void> {
    const out = await notePartnersOut(tx, messages);
    if (out.length > 0) await this.keepFrom(tx, await casesToldTo(tx, out, this.clock.now()));
  }

  private async keepFrom(tx: Tx, caseRefs: readonly string[]): Promise<void> {
    const at = this.clock.now();
    const closed = await closeOfBarred(tx, caseRefs, at);
    await dropWaiting(tx, caseRefs);
    await dropFromDigests(tx, caseRefs);
    await this.outbox.add(
      tx,
      closed.map((alert) => alertSettled(alert, at)),
    );
    await raiseAnew(
      this.alerts,
      tx,
      closed.filter(({ isSeenTo }) => !isSeenTo),
    );
  }
}
