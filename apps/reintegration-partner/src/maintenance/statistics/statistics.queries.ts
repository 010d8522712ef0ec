import { queryWholeTables } from '@safeguard/persistence';
import type { Tx } from '@safeguard/persistence';

export interface DestinationCounts {
  readonly country: string;
  readonly requests: number;
  readonly served: number;
  readonly arrivals: number;
  readonly metInTime: number;
  readonly followUps: number;
  readonly followedInTime: number;
  readonly adverse: number;
  /** The number of distinct people behind the follow-ups. It is missing for quarters that an earlier version stored. */
  readonly people?: Readonly<Record<'all' | 'inTime' | 'late' | 'adverse' | 'notAdverse', number>> | null;
}

/**
 * A case is counted in the quarter in which it first names a country, because the quarter of its registration may already be final by then.
 */
const FIRST_WITH_COUNTRY = `r.country IS NOT NULL AND r.host IS NULL
  AND NOT EXISTS (SELECT FROM support_request b WHERE b.case_ref = r.case_ref AND b.revision < r.revision AND b.country IS NOT NULL)`;
const IN_TIME = '(f.reported_at <= f.overdue_at) IS TRUE';
/** The SQL equivalent of `indicatesHarm`. "Unknown" does not count as harm, but a report by others about an unreachable person does. */
const harm = (safety: string, signs: string): string => `(${safety} NOT IN ('safe', 'unknown') OR ${signs} IN ('suspected', 'confirmed'))`;
/**
 * Harm reported between visits counts for the next visit. With a separate total, the difference between two totals could identify one
 * person.
 */
const AFTER_HARM = `SELECT DISTINCT ON (c.concern_id) n.follow_up_id FROM concern c JOIN follow_up n USING (case_ref)
  WHERE ${harm('c.safety', 'c.retrafficking')} AND n.state <> 'stopped' AND n.overdue_at >= c.recorded_at ORDER BY c.concern_id, n.overdue_at`;
const ADVERSE = `(${harm(`f.report ->> 'safety'`, `f.report ->> 'retrafficking'`)} OR f.follow_up_id IN (TABLE after_harm)) IS TRUE`;
const peopleWith = (condition: string): string => `count(DISTINCT f.case_ref) FILTER (WHERE ${condition})`;

/** Counts the outcomes of support, arrivals and follow-ups in a period, by destination (M-10 to M-13). */
export function destinationCounts(tx: Tx, from: string, before: string): Promise<DestinationCounts[]> {
  return queryWholeTables<DestinationCounts[]>(
    tx,
    `WITH requests AS (
       SELECT r.country, count(*) AS total, count(*) FILTER (WHERE EXISTS (SELECT FROM confirmation k WHERE k.case_ref = r.case_ref)) AS served
       FROM support_request r WHERE r.created_at >= $1 AND r.created_at < $2 AND ${FIRST_WITH_COUNTRY} GROUP BY 1),
     arrivals AS (
       SELECT a.country, count(*) AS total, count(*) FILTER (WHERE a.state = 'confirmed' AND a.warned = 0) AS in_time
       FROM arrival a WHERE a.departed_at >= $1 AND a.departed_at < $2 AND a.state <> 'called-off' AND a.country IS NOT NULL GROUP BY 1),
     after_harm AS (${AFTER_HARM}),
     follow_ups AS (
       SELECT f.country, count(*) AS total, count(*) FILTER (WHERE ${IN_TIME}) AS in_time, count(*) FILTER (WHERE ${ADVERSE}) AS adverse,
         jsonb_build_object('all', count(DISTINCT f.case_ref), 'inTime', ${peopleWith(IN_TIME)}, 'late', ${peopleWith(`NOT ${IN_TIME}`)},
           'adverse', ${peopleWith(ADVERSE)}, 'notAdverse', ${peopleWith(`NOT ${ADVERSE}`)}) AS people
       FROM follow_up f WHERE f.overdue_at >= $1 AND f.overdue_at < $2 AND f.state <> 'stopped' AND f.country IS NOT NULL GROUP BY 1)
     SELECT country, coalesce(r.total, 0)::integer AS requests, coalesce(r.served, 0)::integer AS served,
       coalesce(a.total, 0)::integer AS arrivals, coalesce(a.in_time, 0)::integer AS "metInTime",
       coalesce(f.total, 0)::integer AS "followUps", coalesce(f.in_time, 0)::integer AS "followedInTime",
       coalesce(f.adverse, 0)::integer AS adverse, f.people
     FROM requests r FULL JOIN arrivals a USING (country) FULL JOIN follow_ups f USING (country) ORDER BY country`,
    [from, before],
  );
}

/** Returns the quarter's stored counts, or undefined if there are none. The counts are kept after the cases are erased. */
export async function storedCounts(tx: Tx, from: Date): Promise<DestinationCounts[] | undefined> {
  const rows = await tx.query<{ counts: DestinationCounts[] }[]>('SELECT counts FROM kept_quarter WHERE quarter_from = $1', [from]);
  return rows[0]?.counts;
}

/** Returns the first day of each completed quarter that includes any of these cases and is not stored yet. */
export async function quartersOf(tx: Tx, caseRefs: readonly string[], now: Date): Promise<Date[]> {
  const rows = await tx.query<{ from: Date }[]>(
    `SELECT DISTINCT date_trunc('quarter', at, 'UTC') AS "from" FROM (
       SELECT created_at AS at FROM support_request r WHERE case_ref = ANY ($1::uuid[]) AND ${FIRST_WITH_COUNTRY}
       UNION ALL SELECT departed_at FROM arrival WHERE case_ref = ANY ($1::uuid[])
       UNION ALL SELECT overdue_at FROM follow_up WHERE case_ref = ANY ($1::uuid[])) c
     WHERE date_trunc('quarter', at, 'UTC') + interval '3 months' <= $2
       AND NOT EXISTS (SELECT FROM kept_quarter k WHERE k.quarter_from = date_trunc('quarter', at, 'UTC')) ORDER BY 1`,
    [caseRefs, now],
  );
  return rows.map(({ from }) => from);
}

export async function storeCounts(tx: Tx, from: Date, counts: readonly DestinationCounts[], at: Date): Promise<void> {
  await tx.query('INSERT INTO kept_quarter (quarter_from, counts, kept_at) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
    from,
    JSON.stringify(counts),
    at,
  ]);
}
