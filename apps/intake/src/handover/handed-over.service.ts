import type { Tx } from '@safeguard/persistence';
import { deletionAlert } from '../person/withdrawal-alerts.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { handedAbroad, handedTo } from './handover.queries.js';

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
