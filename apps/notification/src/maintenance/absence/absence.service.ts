import { Injectable } from '@nestjs/common';
import { accountPseudonym, AttentionCleared, dayOf, messageOf } from '@safeguard/contracts';
import { Outbox } from '@safeguard/messaging';
import { SYSTEM, Transactions } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';
import { Clock, newId } from '@safeguard/platform';
import { DeliveryService } from '../../delivery/delivery.service.js';
import { Subscriptions } from '../../routing/subscription/subscriptions.service.js';
import { NO_CASE_FIELDS } from '../../text/notice.js';
import type { Notice } from '../../text/notice.js';
import { changedAbsences, storeAbsences } from './absence.queries.js';
import type { ChangedAbsence } from './absence.queries.js';
import { absenceWarningCutoff, activeCutoff } from '../../routing/presence/presence.service.js';
import { silenceAlert } from '../../routing/presence/silence-alert.js';

const CODE = 'AL-34' as const;
const BATCH_SIZE = 100;

const keyOf = (absenceId: string): string => `${CODE}:${absenceId}`;

/**
 * Makes sure that an absent user does not stop receiving alerts unnoticed. The user is warned a week before and notified when it happens.
 * Their organisation and the operators are asked who receives the alerts instead (AL-34).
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

  /** Announces one batch of changed absences, and returns the number of accounts. */
  announceDue(): Promise<number> {
    return this.transactions.run(SYSTEM, (tx) => this.announceBatch(tx));
  }

  private async announceBatch(tx: Tx): Promise<number> {
    const at = this.clock.now();
    const changed = (await changedAbsences(tx, { soon: absenceWarningCutoff(at), away: activeCutoff(at) }, BATCH_SIZE)).map((each) => ({
      ...each,
      begun: each.now === 2 ? newId() : null,
    }));
    if (changed.length === 0) return 0;
    await this.subscriptions.refresh(tx);
    await this.notifyAbsentUsers(tx, changed, at);
    await this.outbox.add(tx, [
      ...changed.flatMap(({ absenceId }) =>
        absenceId === null ? [] : [messageOf(AttentionCleared, { dedupeKey: keyOf(absenceId), at: at.toISOString() })],
      ),
      ...changed.flatMap(({ begun, userId, organisation }) =>
        begun === null ? [] : [silenceAlert({ id: begun, organisation, reasons: ['not-signed-in', accountPseudonym({ userId })] }, at)],
      ),
    ]);
    await storeAbsences(
      tx,
      changed.map(({ userId, now, begun }) => ({ userId, now, absenceId: begun })),
    );
    return changed.length;
  }

  private async notifyAbsentUsers(tx: Tx, changed: readonly ChangedAbsence[], at: Date): Promise<void> {
    const away = changed.filter(({ now }) => now > 0);
    await this.deliveries.write(
      tx,
      away.map(({ userId, organisation, now }) => ({
        occasion: `absence:${String(now)}:${dayOf(at)}`,
        notice: noticeOf(now === 1 ? 'away-soon' : 'away'),
        to: this.subscriptions.mailboxesOf(userId, organisation),
      })),
      at,
    );
  }
}

const noticeOf = (kind: 'away-soon' | 'away'): Notice => ({ kind, code: CODE, ...NO_CASE_FIELDS });
