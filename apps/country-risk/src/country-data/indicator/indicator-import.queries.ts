import type { Tx } from '@safeguard/persistence';
import type { AddedRule } from '../../country/dimension-level.js';
import type { ParsedEdition } from './import-format.js';

export interface StoredImport {
  readonly importId: string;
  readonly source: string;
  readonly checksum: string;
  readonly status: 'previewed' | 'applied';
  readonly parsed: ParsedEdition;
  readonly previewedAt: Date;
  readonly appliedAt: Date | null;
}
export type ImportSummary = Omit<StoredImport, 'parsed'> & {
  readonly publisher: string;
  readonly edition: string;
  readonly licence: string;
};

const SUMMARY = `import_id AS "importId", source, checksum, status, previewed_at AS "previewedAt", applied_at AS "appliedAt"`;
const COLUMNS = `${SUMMARY}, parsed`;

export interface NewPreview extends Pick<StoredImport, 'importId' | 'source' | 'checksum' | 'parsed'> {
  readonly parsedDigest: string;
}

/** Stores a preview. The same file from the same source with the same parsed content is the same import. */
export async function storePreview(tx: Tx, preview: NewPreview, by: string, at: Date): Promise<StoredImport> {
  const { importId, source, checksum, parsedDigest, parsed } = preview;
  await tx.query(
    `INSERT INTO indicator_import (import_id, source, checksum, parsed_digest, publisher, edition, licence, status, parsed, previewed_at, previewed_by)
     VALUES ($1, $2, $3, $4, $5, $6, $7, 'previewed', $8, $9, $10) ON CONFLICT (source, checksum, parsed_digest) DO NOTHING`,
    [importId, source, checksum, parsedDigest, parsed.publisher, parsed.edition, parsed.licence, JSON.stringify(parsed), at, by],
  );
  const rows = await tx.query<StoredImport[]>(
    `SELECT ${COLUMNS} FROM indicator_import WHERE source = $1 AND checksum = $2 AND parsed_digest = $3`,
    [source, checksum, parsedDigest],
  );
  const [stored] = rows;
  if (stored === undefined) throw new Error('a preview that was just stored is not there');
  return stored;
}

export async function readImport(tx: Tx, importId: string): Promise<StoredImport | undefined> {
  return (await tx.query<StoredImport[]>(`SELECT ${COLUMNS} FROM indicator_import WHERE import_id = $1`, [importId]))[0];
}

/** Lists the imports before an id, newest first. Ids are ordered by time. */
export async function newestImports(tx: Tx, source: string | null, before: string | null, limit: number): Promise<ImportSummary[]> {
  return tx.query(
    `SELECT ${SUMMARY}, publisher, edition, licence FROM indicator_import
     WHERE ($1::text IS NULL OR source = $1) AND ($2::uuid IS NULL OR import_id < $2) ORDER BY import_id DESC LIMIT $3`,
    [source, before, limit],
  );
}

/** Loads and locks an import, so that concurrent applications are serialised. */
export async function lockImport(tx: Tx, importId: string): Promise<StoredImport | undefined> {
  return (await tx.query<StoredImport[]>(`SELECT ${COLUMNS} FROM indicator_import WHERE import_id = $1 FOR UPDATE`, [importId]))[0];
}

/**
 * Returns whether a newer file of the same source has been applied. A file is newer if it was fetched on a later day, or uploaded later for
 * the same day, or has newer items. Items are compared because the sender states the day, even for an old copy. A file is never older than
 * its newest item, so only imports since then need to be read.
 */
export async function isImportSuperseded(
  tx: Tx,
  { source, importId, parsed }: Pick<StoredImport, 'source' | 'importId' | 'parsed'>,
): Promise<boolean> {
  if (parsed.lookedUp === undefined) return false;
  const rows = await tx.query<unknown[]>(
    `SELECT FROM indicator_import WHERE source = $1 AND status = 'applied' AND parsed #>> '{lookedUp,on}' >= least($2, left($4, 10))
       AND ((parsed #>> '{lookedUp,on}', import_id) > ($2, $3) OR parsed #>> '{lookedUp,changedAt}' > $4) LIMIT 1`,
    [source, parsed.lookedUp.on, importId, parsed.lookedUp.changedAt ?? null],
  );
  return rows.length > 0;
}

/**
 * Finds countries with an applied change that this file is too old to contain: the country's row is older than the change, and no other row
 * is newer. Checking only that row is not enough, because a publisher dates the same advice differently in its list and on its page. Only
 * recent imports are read, because a change is never applied before it was made (allowing for time zones).
 */
export async function laterChanges(tx: Tx, source: string, { changed, values }: ParsedEdition): Promise<{ country: string; at: string }[]> {
  if (changed === undefined) return [];
  const applied = await tx.query<{ country: string; at: string }[]>(
    `SELECT key AS country, max(value) AS at FROM indicator_import, jsonb_each_text(parsed #> '{changed,in}')
     WHERE source = $1 AND applied_at >= $2::timestamptz - interval '2 days' AND key = ANY($3) GROUP BY key ORDER BY key`,
    [source, changed.at, values.map(({ country }) => country)],
  );
  return applied.filter(({ country, at }) => at >= changed.at && at > (changed.in[country] ?? ''));
}

/** The rule of the active added publisher with this source name. Locked, so that a withdrawal waits for the import. */
export async function activeAddedRule(tx: Tx, source: string): Promise<AddedRule | undefined> {
  const sql = `SELECT rule FROM added_publisher WHERE indicator = $1 AND status = 'active' FOR SHARE`;
  return (await tx.query<{ rule: AddedRule }[]>(sql, [source]))[0]?.rule;
}

export async function markApplied(tx: Tx, importId: string, by: string, at: Date): Promise<void> {
  await tx.query(`UPDATE indicator_import SET status = 'applied', applied_at = $2, applied_by = $3 WHERE import_id = $1`, [
    importId,
    at,
    by,
  ]);
}

/** Deletes a preview that newer data has replaced. An applied import stays. */
export async function deletePreview(tx: Tx, importId: string): Promise<void> {
  await tx.query(`DELETE FROM indicator_import WHERE import_id = $1 AND status = 'previewed'`, [importId]);
}
