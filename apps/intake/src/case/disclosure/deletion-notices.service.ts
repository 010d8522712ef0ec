import type { Tx } from '@safeguard/persistence';
import { clearedAlert } from '../act/alert-messages.js';
import { deletionAlert } from './withdrawal-alerts.js';
import type { CaseSnapshot } from '../state/case-snapshot.js';
import { handoverReadersAfterDeparture, handoverReaders, recordCopiesToDelete, readersAmong } from './deletion-notices.queries.js';

/** Builds the alert that asks the handover's readers to delete it. With `persons`, it covers only the data about those persons. */
export async function handoverEndedAlerts(
  tx: Tx,
  of: Pick<CaseSnapshot, 'returnId' | 'caseRef' | 'organisation'>,
  at: Date,
  persons: readonly string[] | null = null,
): Promise<object[]> {
  const partners = await handoverReaders(tx, of.returnId, persons);
  return partners.length === 0 ? [] : [deletionAlert(of, partners, persons === null ? 'handover-over' : 'person-removed', at)];
}

/**
 * Builds the alert that tells every reader of the handover that a contact detail is no longer valid (GDPR Art. 19). A reader may hold the
 * detail under a former reference, or may not have deleted it yet.
 */
export async function contactChangedAlerts(tx: Tx, of: CaseSnapshot, at: Date): Promise<object[]> {
  const partners = await handoverReaders(tx, of.returnId, null);
  return partners.length === 0 ? [] : [deletionAlert(of, partners, 'contact-changed', at)];
}

/**
 * Builds deletion alerts for handover readers that are no longer the lead partner, and clears the alerts for readers that are the lead
 * again. The alert is raised when the partner's own confirmation ends, an event that the partner already knows of. Raising it at another
 * partner's confirmation or at departure would reveal the new plan's progress.
 */
export async function leadChangedAlerts(
  tx: Tx,
  confirmationIds: readonly string[],
  cases: readonly CaseSnapshot[],
  at: Date,
): Promise<object[]> {
  return (await readersAmong(tx, confirmationIds)).flatMap(({ returnId, partnerId, organisation, mayBeThere }): object[] => {
    const of = cases.find((each) => each.returnId === returnId);
    // Skips a withdrawn or closed return, because withdrawing or closing it sends separate deletion alerts.
    if (of?.withdrawnAt !== null || of.closedAt !== null) return [];
    const subject = `handover-over.${partnerId}`;
    if (of.confirmations.some((each) => each.lead && each.organisation === organisation)) return [clearedAlert('AL-15', of, at, subject)];
    // Sends no deletion alert after departure, because this partner may be the person's only support, even without a confirmation or while
    // the departure is being corrected.
    return of.departure !== null || mayBeThere ? [] : [deletionAlert(of, [organisation], 'handover-over', at, subject)];
  });
}

/** Builds deletion alerts when retention ends. Support abroad may continue after closing, but no copy may outlast the case. */
export async function retentionEndedAlerts(
  tx: Tx,
  of: Pick<CaseSnapshot, 'returnId' | 'caseRef' | 'organisation'>,
  at: Date,
): Promise<object[]> {
  const partners = await handoverReadersAfterDeparture(tx, of.returnId);
  return partners.length === 0 ? [] : [deletionAlert(of, partners, 'handover-over', at)];
}

/**
 * Builds deletion alerts for partners that hold data under a consent that ended through a refusal on a linked case or a missing guardian.
 * Each alert names only the case that the partner knows. Send the alerts in this transaction, because they are built only once.
 */
export async function endedConsentAlerts(tx: Tx, returnIds: readonly string[], at: Date): Promise<object[]> {
  return (await recordCopiesToDelete(tx, returnIds)).map((copy) => deletionAlert(copy, copy.partners, copy.code, at));
}
