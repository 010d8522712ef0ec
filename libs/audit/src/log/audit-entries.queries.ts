import { caseNumberDigits, caseRefEndings } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import { plainText } from '@safeguard/values';

/** Selects entries. An absent field matches everything. */
export interface EntryFilter {
  readonly subject?: string | undefined;
  readonly actor?: string | undefined;
  readonly from?: string | undefined;
  readonly until?: string | undefined;
  /**
   * The organisation that owns the entries. Row-level security also filters by organisation, but without this filter the query would scan
   * the whole log.
   */
  readonly organisation?: string | undefined;
}

export interface ListedEntry {
  readonly entry: string;
  readonly recordedAt: Date;
  readonly action: string;
  readonly actor: string;
  readonly organisation: string;
  readonly roles: readonly string[];
  readonly subject: string;
  readonly detail: Readonly<Record<string, unknown>>;
  readonly leafIndex: string | null;
  readonly logged: string | null;
  /** The timestamp with microseconds, for the cursor. */
  readonly position: string;
}

/** Lists entries, newest first. Unused filters are left out of the statement, so that each combination gets its own query plan. */
export async function listEntries(
  tx: Tx,
  filter: EntryFilter,
  before: readonly [string, string] | undefined,
  limit: number,
): Promise<ListedEntry[]> {
  const values: unknown[] = [];
  const bind = (value: unknown, type: string): string => `$${String(values.push(value))}::${type}`;
  const subjectCondition = (subject: string): string => {
    const digits = caseNumberDigits(plainText(subject));
    const exact = `subject = ${bind(subject, 'text')}`;
    if (digits === null) return exact;
    const patterns = caseRefEndings(digits).map((ending) => `________-____-____-____-__${ending}`);
    return `(${exact} OR subject LIKE ANY (${bind(patterns, 'text[]')}))`;
  };
  const conditions = [
    ...(filter.subject === undefined ? [] : [subjectCondition(filter.subject)]),
    ...(filter.actor === undefined ? [] : [`actor = ${bind(filter.actor, 'text')}`]),
    // The second condition repeats the predicate of the partial index, which excludes the services' own actions.
    ...(filter.organisation === undefined ? [] : [`organisation = ${bind(filter.organisation, 'text')} AND organisation <> 'system'`]),
    ...(filter.from === undefined ? [] : [`recorded_at >= ${bind(filter.from, 'timestamptz')}`]),
    ...(filter.until === undefined ? [] : [`recorded_at < ${bind(filter.until, 'timestamptz')}`]),
    ...(before === undefined ? [] : [`(recorded_at, audit_entry_id) < (${bind(before[0], 'timestamptz')}, ${bind(before[1], 'bigint')})`]),
  ];
  const result: unknown = await tx.query(
    `SELECT e.audit_entry_id::text AS entry, e.recorded_at AS "recordedAt", e.action, e.actor, e.organisation, e.roles, e.subject, e.detail,
            l.leaf_index::text AS "leafIndex", convert_from(l.entry, 'UTF8') AS logged,
            to_char(e.recorded_at AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"') AS position
     FROM (SELECT * FROM audit_entry ${conditions.length === 0 ? '' : `WHERE ${conditions.join(' AND ')}`}
           ORDER BY recorded_at DESC, audit_entry_id DESC LIMIT ${bind(limit, 'int')}) e
     LEFT JOIN audit_leaf l USING (audit_entry_id) ORDER BY e.recorded_at DESC, e.audit_entry_id DESC`,
    values,
  );
  return result as ListedEntry[];
}
