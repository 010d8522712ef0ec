import type { Tx } from '@safeguard/persistence';
import type { ConsentCode } from '../person/consent-facts.js';
import { deletionAlert } from '../person/withdrawal-alerts.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { handedAbroad, handedElsewhere, handedTo } from './handover.queries.js';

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

/** Once her no is on record: whoever read name or history on another file of hers is told under that file, and learns nothing of this one. */
export async function refusedElsewhere(
  tx: Tx,
  { returnId, personRef, code }: { readonly returnId: string; readonly personRef: string; readonly code: ConsentCode },
  at: Date,
): Promise<object[]> {
  if (code !== 'CN-02' && code !== 'CN-04') return [];
  return (await handedElsewhere(tx, returnId, personRef, code)).map((file) => deletionAlert(file, file.partners, code, at));
}
