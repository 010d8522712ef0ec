import { HOUR_MS } from '@safeguard/contracts';
import { LRUCache } from 'lru-cache';
import { recordAudit } from './audit-entry.js';
import type { AuditEntry } from './audit-entry.js';
import { afterCommit } from './transactions.js';
import type { Tx } from './transactions.js';

const MAX_CACHED = 50_000;

/** The list items shown to each account in the last hour. Each replica has its own cache, and an evicted item is logged again. */
const known = new LRUCache<string, true>({ max: MAX_CACHED, ttl: HOUR_MS });

interface ShownList extends Pick<AuditEntry, 'action' | 'caller'> {
  readonly shown: readonly string[];
  /** The purpose of the access. It is undefined only if none of the caller's roles has a purpose. */
  readonly purpose: string | undefined;
}

/** Returns the references that still need an audit entry. They count as recorded once the transaction commits. */
function notYetRecorded(tx: Tx, { action, caller, shown }: ShownList): string[] {
  const keyOf = (reference: string): string => `${action} ${caller.userId} ${caller.organisation} ${reference}`;
  const unrecorded = [...new Set(shown)].filter((reference) => !known.has(keyOf(reference)));
  afterCommit(tx, () => {
    for (const reference of unrecorded) known.set(keyOf(reference), true);
  });
  return unrecorded;
}

/**
 * Records what a list showed, in one entry. Pages refresh their lists automatically, so items shown to the account within the hour are left
 * out. A list with nothing new leaves no entry.
 */
export async function recordList(tx: Tx, list: ShownList, at: Date): Promise<void> {
  const { action, caller, purpose } = list;
  const unrecorded = notYetRecorded(tx, list);
  if (unrecorded.length > 0)
    await recordAudit(tx, { action, caller, subject: caller.organisation, detail: { purpose, shown: unrecorded } }, at);
}

/**
 * Records in the audit log that a list showed names. Each case gets a separate entry, so that it appears among the accesses to that
 * person's data.
 */
export async function recordNames(tx: Tx, list: ShownList, at: Date): Promise<void> {
  const { action, caller, purpose } = list;
  const entries = notYetRecorded(tx, list).map((subject) => ({ action, caller, subject, detail: { purpose, what: 'name' } }));
  if (entries.length > 0) await recordAudit(tx, entries, at);
}
