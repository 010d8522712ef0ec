import { Injectable, Logger } from '@nestjs/common';
import { ALERTS, AttentionRaised, messageOf, ReturnErased } from '@safeguard/contracts';
import type { LeftOfCase } from '@safeguard/contracts';
import { DeadLetterAlerts, Outbox } from '@safeguard/messaging';
import { InjectTransactions, recordAudit, SYSTEM, Transactions } from '@safeguard/persistence';
import { Clock } from '@safeguard/platform';
import type { Portions } from '@safeguard/platform';
import { retentionEndedAlerts } from '../../case/disclosure/deletion-notices.service.js';
import { keyCommitment, readCaseKeys, withRenewedKey } from '../../vault/identity-vault/case-keys.js';
import { rememberErasedNumbers } from '../../registration/external-reference/erased-numbers.service.js';
import { IdentityVault } from '../../vault/identity-vault/identity-vault.service.js';
import { isUnreadable, KeyStore } from '../../vault/key-store/key-store.service.js';
import {
  deleteExpiredRecords,
  eraseContents,
  finishErasure,
  lapseErasure,
  pendingErasures,
  planDisclosureErasures,
  planRetention,
  unlinkCase,
} from './erasure.queries.js';
import type { PendingErasure } from './erasure.queries.js';
import { RetentionClock } from '../../vault/key-store/retention-clock.service.js';
import { arrivedBefore, closedBefore, MIN_SIMILAR_CASES, recordClosedBefore } from './retention.js';

const BATCH = 100;
/** The batch size is large because each batch scans ten years of closings again. */
const PLANNED_AT_ONCE = 10_000;

const erased = (caseRef: string, left: LeftOfCase, at: Date): ReturnErased =>
  messageOf(ReturnErased, { caseRef, left, at: at.toISOString() });

/**
 * Alerts the data protection officer that a requested erasure lapsed (AL-38). The officer has promised the erasure to the person, and
 * nobody else can request it again.
 */
const erasureLapsedAlert = ({ erasureId, caseRef, organisation }: PendingErasure, at: Date): AttentionRaised =>
  messageOf(AttentionRaised, {
    code: 'AL-38',
    severity: ALERTS['AL-38'].severity,
    dedupeKey: `AL-38:${erasureId}`,
    caseRef,
    country: null,
    dueAt: null,
    audience: [{ role: 'dpo', organisation }],
    authority: organisation,
    reasons: [],
    at: at.toISOString(),
  });

/** Returns the ids of the keys that an erasure affects. */
const keyIdsOf = ({ part, returnId, persons }: PendingErasure): readonly string[] => (part === 'person' ? persons : [returnId, ...persons]);

/**
 * Carries out due erasures in three steps: the encrypted data, then the key, then the completion record. The two databases share no
 * transaction, so each step is repeatable. An erasure counts as open until the last step.
 */
@Injectable()
export class ErasureService {
  private readonly logger = new Logger('Erasure');

  constructor(
    @InjectTransactions('worker') private readonly transactions: Transactions,
    private readonly keys: KeyStore,
    private readonly vault: IdentityVault,
    private readonly outbox: Outbox,
    private readonly deadLetters: DeadLetterAlerts,
    private readonly clock: Clock,
    private readonly retentionClock: RetentionClock,
  ) {}

  /**
   * Plans one batch of the erasures that the retention rules require, which `eraseDue` then carries out. None of them is urgent to the
   * minute.
   */
  async planRetention(): Promise<number> {
    const now = await this.retentionClock.now();
    const due = { closedBefore: closedBefore(now), arrivedBefore: arrivedBefore(now) };
    return this.transactions.run(SYSTEM, (tx) => planRetention(tx, now, due, PLANNED_AT_ONCE));
  }

  /** Carries out one batch of planned or requested erasures, including the disclosures of closed cases. Returns how many it completed. */
  async eraseDue(portions: Portions): Promise<number> {
    await this.transactions.run(SYSTEM, (tx) => planDisclosureErasures(tx, this.clock.now(), BATCH));
    const pending = await this.transactions.run(SYSTEM, (tx) => portions.take(BATCH, (portion) => pendingErasures(tx, portion)));
    let erased = 0;
    for (const each of pending) {
      try {
        if (await this.erase(each)) erased += 1;
      } catch (error) {
        portions.setAside(each.caseRef, error);
      }
    }
    return erased;
  }

  /** Deletes records ten years after their closing, and notifies the other services in the same commit. Returns how many it deleted. */
  async deleteExpiredRecords(): Promise<number> {
    const at = await this.retentionClock.now();
    return this.transactions.run(SYSTEM, async (tx) => {
      const ended = await deleteExpiredRecords(tx, recordClosedBefore(at), BATCH);
      await this.deadLetters.deleteForCases(
        tx,
        ended.map(({ caseRef }) => caseRef),
      );
      await this.outbox.add(
        tx,
        ended.map(({ caseRef }) => erased(caseRef, 'nothing', at)),
      );
      const entries = ended.map(({ caseRef, organisation }) => ({
        action: 'record.end',
        caller: { ...SYSTEM, organisation },
        subject: caseRef,
        detail: {},
      }));
      await recordAudit(tx, entries, at);
      return ended.length;
    });
  }

  private async erase(erasure: PendingErasure): Promise<boolean> {
    const { erasureId, returnId, caseRef, part, persons } = erasure;
    const commitment = await this.commitment(erasure);
    const caller = { ...SYSTEM, organisation: erasure.organisation };
    const begun = await this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const lapse = await lapseErasure(tx, erasure);
      if (lapse === null && part === 'file') await rememberErasedNumbers(tx, this.vault, returnId);
      if (lapse === null) return eraseContents(tx, erasureId, commitment, at);
      await recordAudit(
        tx,
        { action: 'erasure.request', caller, subject: caseRef, detail: { act: `end-by-${lapse}`, erasureId, part } },
        at,
      );
      if (erasure.cause === 'request') await this.outbox.add(tx, [erasureLapsedAlert(erasure, at)]);
      return false;
    });
    if (!begun) return false;
    if (part === 'file' || part === 'person') await this.keys.destroy(keyIdsOf(erasure));
    else await this.keys.change(returnId, (keys) => withRenewedKey(keys, part));
    return this.transactions.run(SYSTEM, async (tx) => {
      const at = this.clock.now();
      const done = await finishErasure(tx, erasureId, at);
      if (done === undefined) return false;
      const left = part === 'file' ? { left: await unlinkCase(tx, returnId, MIN_SIMILAR_CASES) } : {};
      if (left.left !== undefined) {
        await this.deadLetters.deleteForCases(tx, [caseRef]);
        // For a requested erasure, partners were notified when the request was made.
        const toDelete = erasure.cause === 'retention' ? await retentionEndedAlerts(tx, erasure, at) : [];
        await this.outbox.add(tx, [...toDelete, erased(caseRef, left.left, at)]);
      }
      const whose = part === 'person' ? { personRef: persons[0] } : {};
      const detail = { erasureId, part, ...whose, commitment: done.commitment, ...left };
      await recordAudit(tx, { action: 'person.erase', caller, subject: caseRef, detail }, at);
      return true;
    });
  }

  /**
   * Returns the commitment to the key, or null if the key is missing or cannot be unwrapped. A case's or person's key is destroyed
   * regardless. The key of a case part is kept and its erasure remains open, because it is wrapped together with the case key, which may
   * yet be restored.
   */
  private async commitment(erasure: PendingErasure): Promise<string | null> {
    const { returnId, part, caseRef, persons } = erasure;
    try {
      const keys = await this.keys.open(keyIdsOf(erasure));
      const own = persons.flatMap((personRef) => keys.get(personRef) ?? []);
      if (part === 'person') return own.length === 0 ? null : keyCommitment(persons.join(), ...own);
      const bytes = keys.get(returnId);
      const key = bytes === undefined ? null : readCaseKeys(bytes)[part];
      return key === null ? null : keyCommitment(returnId, key, ...own);
    } catch (error) {
      // If the key store is only temporarily unavailable, the erasure waits.
      if (!isUnreadable(error)) throw error;
      this.logger.warn({ caseRef, problem: error.slug }, 'a key whose erasure is due cannot be opened');
      return null;
    }
  }
}
