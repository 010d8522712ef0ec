import { COUNTRY_TOPICS } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { BriefEntry, EntryContent, StoredEdition } from './brief-entry.js';
import type { StarterEntry } from './starter-entries.js';

const ENTRY = `SELECT entry_id AS "entryId", country, topic, region, kind, text, passage_ids AS "passageIds",
    outside_source AS "outsideSource", starter_id IS NOT NULL AS "isStarter", checked_at AS "checkedAt", revision
  FROM brief_entry WHERE removed_at IS NULL`;

export function entriesOf(tx: Tx, country: string): Promise<BriefEntry[]> {
  return tx.query<BriefEntry[]>(
    `${ENTRY} AND country = $1 ORDER BY array_position($2::text[], topic), added_at, length(starter_id), starter_id, entry_id`,
    [country, COUNTRY_TOPICS],
  );
}

export async function entryById(tx: Tx, entryId: string, { lock = false } = {}): Promise<BriefEntry | undefined> {
  const [entry] = await tx.query<BriefEntry[]>(`${ENTRY} AND entry_id = $1 ${lock ? 'FOR UPDATE' : ''}`, [entryId]);
  return entry;
}

export function editionsAt(tx: Tx, addresses: readonly string[]): Promise<StoredEdition[]> {
  return tx.query<StoredEdition[]>(
    'SELECT address, published_on::text AS "publishedOn", status FROM country_report WHERE address = ANY($1::text[])',
    [addresses],
  );
}

const columnsOf = ({ topic, region, kind, text, passageIds, outsideSource }: EntryContent): unknown[] => [
  ...[topic, region, kind, text, passageIds],
  outsideSource === null ? null : JSON.stringify(outsideSource),
];

export async function insertEntry(tx: Tx, entryId: string, country: string, content: EntryContent, by: string, at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO brief_entry (topic, region, kind, text, passage_ids, outside_source, entry_id, country, written_by, added_at, revision)
     VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, 1)`,
    [...columnsOf(content), entryId, country, by, at],
  );
}

export async function updateEntry(tx: Tx, entryId: string, content: EntryContent, by: string): Promise<void> {
  await tx.query(
    `UPDATE brief_entry SET topic = $1, region = $2, kind = $3, text = $4, passage_ids = $5, outside_source = $6, written_by = $8,
       revision = revision + 1
     WHERE entry_id = $7`,
    [...columnsOf(content), entryId, by],
  );
}

export async function markChecked(tx: Tx, entryId: string, by: string, at: Date): Promise<void> {
  await tx.query('UPDATE brief_entry SET checked_by = $2, checked_at = $3 WHERE entry_id = $1', [entryId, by, at]);
}

export async function markRemoved(tx: Tx, entryId: string, by: string, at: Date): Promise<void> {
  await tx.query('UPDATE brief_entry SET written_by = $2, removed_at = $3 WHERE entry_id = $1', [entryId, by, at]);
}

/**
 * Makes the stored starter entries follow this release, except those that an analyst has edited or removed. A changed entry loses its
 * check, because the analyst checked other words.
 */
export async function storeStarters(tx: Tx, starters: readonly (StarterEntry & { readonly entryId: string })[], at: Date): Promise<void> {
  await tx.query(
    `INSERT INTO brief_entry AS e (entry_id, starter_id, starter_digest, country, topic, region, kind, text, outside_source, passage_ids,
       revision, added_at)
     SELECT s.*, '{}', 1, $2 FROM jsonb_to_recordset($1::jsonb)
       AS s("entryId" uuid, "starterId" text, digest text, country text, topic text, region text, kind text, text text, "outsideSource" jsonb)
     ON CONFLICT (starter_id) DO UPDATE SET topic = excluded.topic, region = excluded.region, kind = excluded.kind, text = excluded.text,
       outside_source = excluded.outside_source, starter_digest = excluded.starter_digest, revision = e.revision + 1,
       checked_at = NULL, checked_by = NULL, removed_at = NULL
     WHERE e.written_by IS NULL AND (e.starter_digest <> excluded.starter_digest OR e.removed_at IS NOT NULL)`,
    [JSON.stringify(starters), at],
  );
  await tx.query(
    `UPDATE brief_entry SET removed_at = $2
     WHERE starter_id IS NOT NULL AND starter_id <> ALL($1::text[]) AND written_by IS NULL AND checked_at IS NULL AND removed_at IS NULL`,
    [starters.map(({ starterId }) => starterId), at],
  );
}
