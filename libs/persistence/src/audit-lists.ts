import { HOUR_MS } from '@safeguard/contracts';
import { LRUCache } from 'lru-cache';
import { recordAudit } from './audit-entry.js';
import type { AuditEntry } from './audit-entry.js';
import { afterCommit } from './transactions.js';
import type { Tx } from './transactions.js';

const REMEMBERED = 50_000;

/** What a list has shown to whom within the hour. Each replica remembers for itself, and what it forgets is written again. */
const known = new LRUCache<string, true>({ max: REMEMBERED, ttl: HOUR_MS });

interface ShownList extends Pick<AuditEntry, 'action' | 'caller'> {
  readonly shown: readonly string[];
  /** What for: undefined only where no role of the caller says so. */
  readonly purpose: string | undefined;
}

/** The references that need an entry. They count as recorded once the transaction commits. */
function notYetRecorded(tx: Tx, { action, caller, shown }: ShownList): string[] {
  const keyOf = (reference: string): string => `${action} ${caller.userId} ${caller.organisation} ${reference}`;
  const news = [...new Set(shown)].filter((reference) => !known.has(keyOf(reference)));
  afterCommit(tx, () => {
    for (const reference of news) known.set(keyOf(reference), true);
  });
  return news;
}

/**
 * Records what a list showed: one entry that names it all, `shown`. Pages renew their lists by themselves, so what an account was shown
 * within the hour is not named again, and a list that shows nothing new leaves no entry.
 */
export async function recordList(tx: Tx, list: ShownList, at: Date): Promise<void> {
  const { action, caller, purpose } = list;
  const news = notYetRecorded(tx, list);
  if (news.length > 0) await recordAudit(tx, { action, caller, subject: caller.organisation, detail: { purpose, shown: news } }, at);
}

/** The same for a list of names. Each case gets its own entry, so that it appears among the accesses to that person. */
export async function recordNames(tx: Tx, list: ShownList, at: Date): Promise<void> {
  const { action, caller, purpose } = list;
  const entries = notYetRecorded(tx, list).map((subject) => ({ action, caller, subject, detail: { purpose, what: 'name' } }));
  if (entries.length > 0) await recordAudit(tx, entries, at);
}
