import type { Tx } from '@safeguard/persistence';
import { cleared } from '../act/alert-messages.js';
import { deletionAlert } from './withdrawal-alerts.js';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import { handedAbroad, handedTo, noteRefusedCopies, readersAmong } from './deletion-notices.queries.js';

/** Tells whoever has read the handover to delete it; with `persons`, what it said of these. */
export async function handoverOver(
  tx: Tx,
  of: Pick<CaseSnapshot, 'returnId' | 'caseRef' | 'organisation'>,
  at: Date,
  persons: readonly string[] | null = null,
): Promise<object[]> {
  const partners = await handedTo(tx, of.returnId, persons);
  return partners.length === 0 ? [] : [deletionAlert(of, partners, persons === null ? 'handover-over' : 'person-removed', at)];
}

/**
 * Tells every reader that a way of contact holds no more (GDPR Art. 19): it may have read it under a former reference, and one that was
 * told to delete it may not have yet.
 */
export async function contactChanged(tx: Tx, of: CaseSnapshot, at: Date): Promise<object[]> {
  const partners = await handedTo(tx, of.returnId, null);
  return partners.length === 0 ? [] : [deletionAlert(of, partners, 'contact-changed', at)];
}

/**
 * Who has read the handover and leads no more deletes it, unless it leads again. Told when its own promise ends, which it sees anyway: at
 * another partner's yes, or at the departure, the alert would tell it how far the new plan is.
 */
export async function leadChanged(tx: Tx, confirmationIds: readonly string[], cases: readonly CaseSnapshot[], at: Date): Promise<object[]> {
  return (await readersAmong(tx, confirmationIds)).flatMap(({ returnId, partnerId, organisation, mayBeThere }): object[] => {
    const of = cases.find((each) => each.returnId === returnId);
    // The end of a return tells its readers itself.
    if (of?.withdrawnAt !== null || of.closedAt !== null) return [];
    const subject = `handover-over.${partnerId}`;
    if (of.confirmations.some((each) => each.lead && each.organisation === organisation)) return [cleared('AL-15', of, at, subject)];
    // Abroad it may be all she has, without a promise and also while her departure is being corrected.
    return of.departure !== null || mayBeThere ? [] : [deletionAlert(of, [organisation], 'handover-over', at, subject)];
  });
}

/** Help abroad outlasts the closing, but no copy outlasts the file. */
export async function retentionOver(tx: Tx, of: Pick<CaseSnapshot, 'returnId' | 'caseRef' | 'organisation'>, at: Date): Promise<object[]> {
  const partners = await handedAbroad(tx, of.returnId);
  return partners.length === 0 ? [] : [deletionAlert(of, partners, 'handover-over', at)];
}

/**
 * Whoever read name or history that a no on another file of hers now keeps back is told under the file they know, and learns nothing of
 * the other. Send the alerts in this transaction: they are not made twice.
 */
export async function refusedElsewhere(tx: Tx, returnIds: readonly string[], at: Date): Promise<object[]> {
  return (await noteRefusedCopies(tx, returnIds)).map((copy) => deletionAlert(copy, copy.partners, copy.code, at));
}
