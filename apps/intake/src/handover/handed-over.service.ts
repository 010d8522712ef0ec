import type { Tx } from '@safeguard/persistence';
import { deletionAlert } from '../person/withdrawal-alerts.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { handedAbroad, handedTo, noteRefusedCopies } from './handover.queries.js';

/** Tells whoever has read the handover to delete it; with `persons`, what it said of these. */
export async function handoverOver(
  tx: Tx,
  of: Pick<CaseStanding, 'returnId' | 'caseRef' | 'organisation'>,
  at: Date,
  persons: readonly string[] | null = null,
): Promise<object[]> {
  const partners = await handedTo(tx, of.returnId, persons);
  return partners.length === 0 ? [] : [deletionAlert(of, partners, persons === null ? 'handover-over' : 'person-removed', at)];
}

/** Help abroad outlasts the closing, but no copy outlasts the file. */
export async function retentionOver(tx: Tx, of: Pick<CaseStanding, 'returnId' | 'caseRef' | 'organisation'>, at: Date): Promise<object[]> {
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
