import type { ServiceCode } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';

export interface DestinationNote {
  readonly authority: string;
  readonly country: string;
  readonly services: readonly ServiceCode[];
}

/**
 * The key of a destination's advisory lock. A transaction that finds the destination already recorded holds this lock, because it locks no
 * row and its request is invisible until it commits.
 */
const LOCK_KEY = 'hashtext(authority), hashtext(country)';

/** Records destinations that lack a suitable partner, and returns those that are new for their authority. */
export async function recordUnservedDestinations(tx: Tx, notes: readonly DestinationNote[], at: Date): Promise<DestinationNote[]> {
  if (notes.length === 0) return [];
  const byDestination = new Map<string, DestinationNote>();
  for (const note of notes) {
    const known = byDestination.get(`${note.authority} ${note.country}`);
    const services = [...new Set([...(known?.services ?? []), ...note.services])].sort();
    byDestination.set(`${note.authority} ${note.country}`, { ...note, services });
  }
  const inserted = await tx.query<{ authority: string; country: string }[]>(
    `INSERT INTO destination_without_partner (authority, country, since)
     SELECT r.authority, r.country, $2 FROM jsonb_to_recordset($1::jsonb) AS r (authority text, country text),
       pg_advisory_xact_lock_shared(${LOCK_KEY}) ORDER BY 1, 2
     ON CONFLICT DO NOTHING RETURNING authority, country`,
    [JSON.stringify([...byDestination.values()]), at],
  );
  return inserted.flatMap(({ authority, country }) => byDestination.get(`${authority} ${country}`) ?? []);
}

/** A departed person who lost support needs a partner regardless of the travel dates. */
const IS_LEFT_ALONE = `(c.phase = 'departed' AND c.support_lost)`;

const SERVED = `FROM destination_without_partner d WHERE NOT EXISTS (
  SELECT FROM support_request r JOIN support_case c USING (case_ref, support_request_id)
  WHERE r.authority = d.authority AND r.country = d.country AND r.nobody_for <> '{}' AND (r.latest >= $1 OR ${IS_LEFT_ALONE})
    AND c.phase NOT IN ('refused', 'withdrawn'))`;

/** Deletes the destinations where no current request lacks a partner any more. Returns them, so that their alerts can be cleared. */
export async function clearDestinations(tx: Tx, today: string): Promise<{ authority: string; country: string }[]> {
  const unheld = await tx.query<object[]>(
    `WITH served AS MATERIALIZED (SELECT d.authority, d.country ${SERVED}) SELECT * FROM served WHERE pg_try_advisory_xact_lock(${LOCK_KEY})`,
    [today],
  );
  // Checks again, for transactions that committed between the first query and the lock.
  const [rows] = await tx.query<[{ authority: string; country: string }[], number]>(
    `DELETE ${SERVED} AND (d.authority, d.country) IN (SELECT * FROM jsonb_to_recordset($2::jsonb) AS u (authority text, country text))
     RETURNING d.authority, d.country`,
    [today, JSON.stringify(unheld)],
  );
  return rows;
}

/**
 * Returns a batch of cases at these destinations whose current request lacks a partner. The cursor is applied to both tables, because
 * otherwise one table would be scanned from the start for every page.
 */
export function unservedCases(
  tx: Tx,
  countries: readonly string[],
  today: string,
  after: string,
  { limit, except }: Portion,
): Promise<{ caseRef: string }[]> {
  return tx.query<{ caseRef: string }[]>(
    `SELECT c.case_ref AS "caseRef" FROM support_request r JOIN support_case c USING (case_ref, support_request_id)
     WHERE r.country = ANY ($1) AND r.nobody_for <> '{}' AND (r.latest >= $2 OR ${IS_LEFT_ALONE}) AND c.phase NOT IN ('refused', 'withdrawn')
       AND r.case_ref > $3 AND c.case_ref > $3 AND c.case_ref <> ALL ($5) ORDER BY c.case_ref LIMIT $4`,
    [countries, today, after, limit, except],
  );
}
