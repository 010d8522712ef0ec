import { Injectable } from '@nestjs/common';
import { accountMark, AttentionCleared, dayOf, messageOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { DeliveryService } from '../delivery/delivery.service.js';
import { Subscriptions } from '../subscription/subscriptions.service.js';
import { OF_NO_CASE } from '../text/notice.js';
import type { Notice } from '../text/notice.js';
import { changedAbsences, noteAbsences } from './absence.queries.js';
import type { ChangedAbsence } from './absence.queries.js';
import { soonAwayOn, stillHereOn } from './presence.service.js';
import { silenceAlert } from './silence-alert.js';

const CODE = 'AL-34' as const;
const AT_A_TIME = 100;

const keyOf = (absenceId: string): string => `${CODE}:${absenceId}`;

/**
 * Whoever stays away is told no case any more, and that is never silent: they are warned a week before and told when it comes, and their
 * organisation and the operators are asked who hears of alerts in their place (AL-34).
 */
@Injectable()
export class AbsenceService {
  constructor(
    private readonly transactions: Transactions,
    private readonly subscriptions: Subscriptions,
    private readonly deliveries: DeliveryService,
    private readonly outbox: Outbox,
    private readonly clock: Clock,
  ) {}

  /** Says a portion of what is to be said now. Returns of how many accounts. */
  look(): Promise<number> {
    return this.transactions.run(SYSTEM, (tx) => this.sayNext(tx));
  }

  private async sayNext(tx: Tx): Promise<number> {
    const at = this.clock.now();
    const changed = (await changedAbsences(tx, { soon: soonAwayOn(at), away: stillHereOn(at) }, AT_A_TIME)).map((each) => ({
      ...each,
      begun: each.now === 2 ? newId() : null,
    }));
    if (changed.length === 0) return 0;
    await this.subscriptions.refresh(tx);
    await this.tell(tx, changed, at);
    await this.outbox.add(tx, [
      ...changed.flatMap(({ absenceId }) =>
        absenceId === null ? [] : [messageOf(AttentionCleared, { dedupeKey: keyOf(absenceId), at: at.toISOString() })],
      ),
      ...changed.flatMap(({ begun, userId, organisation }) =>
        begun === null ? [] : [silenceAlert({ id: begun, organisation, reasons: ['not-signed-in', accountMark({ userId })] }, at)],
      ),
    ]);
    await noteAbsences(
      tx,
      changed.map(({ userId, now, begun }) => ({ userId, now, absenceId: begun })),
    );
    return changed.length;
  }

  private async tell(tx: Tx, changed: readonly ChangedAbsence[], at: Date): Promise<void> {
    const away = changed.filter(({ now }) => now > 0);
    await this.deliveries.write(
      tx,
      away.map(({ userId, organisation, now }) => ({
        occasion: `absence:${String(now)}:${dayOf(at)}`,
        notice: noticeOf(now === 1 ? 'away-soon' : 'away'),
        to: this.subscriptions.ofReader(userId, organisation),
      })),
      at,
    );
  }
}

const noticeOf = (kind: 'away-soon' | 'away'): Notice => ({ kind, code: CODE, ...OF_NO_CASE });
