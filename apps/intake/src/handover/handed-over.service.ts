import type { Tx } from '@safeguard/persistence';
import type { ConsentCode } from '../person/consent-facts.js';
import { deletionAlert } from '../person/withdrawal-alerts.js';
import type { CaseStanding } from '../planned-return/case-standing.js';
import { handedAbroad, handedTo, refusedCopies } from './handover.queries.js';
import type { RefusedCopy } from './handover.queries.js';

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
  {
    returnId,
    caseRef,
    personRef,
    code,
  }: Pick<CaseStanding, 'returnId' | 'caseRef'> & { readonly personRef: string; readonly code: ConsentCode },
  at: Date,
): Promise<object[]> {
  if (code !== 'CN-02' && code !== 'CN-04') return [];
  const copies = await refusedCopies(tx, returnId, [personRef]);
  return newlyRefused(
    [],
    copies.filter((copy) => copy.code === code && copy.caseRef !== caseRef),
    at,
  );
}

/** Call it before a change to these persons, and what it answers with afterwards: that tells of the copies which the change has made refused. */
export async function watchRefusals(tx: Tx, returnId: string, persons: readonly string[], at: Date): Promise<() => Promise<object[]>> {
  const before = await refusedCopies(tx, returnId, persons);
  return async () => newlyRefused(before, await refusedCopies(tx, returnId, persons), at);
}

/** One alert for each file and consent, however many persons it is about. */
function newlyRefused(before: readonly RefusedCopy[], after: readonly RefusedCopy[], at: Date): object[] {
  const keyOf = ({ caseRef, code }: RefusedCopy): string => `${caseRef} ${code}`;
  const told = new Map<string, RefusedCopy>();
  for (const copy of after) {
    const key = keyOf(copy);
    if (before.some((old) => keyOf(old) === key && old.personRef === copy.personRef)) continue;
    told.set(key, { ...copy, partners: [...new Set([...(told.get(key)?.partners ?? []), ...copy.partners])] });
  }
  return [...told.values()].map((copy) => deletionAlert(copy, copy.partners, copy.code, at));
}
