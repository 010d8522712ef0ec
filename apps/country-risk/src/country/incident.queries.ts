import type { ReturnDeparted, ReturnReopened } from '@safeguard/contracts';
import type { Tx } from '@safeguard/persistence';

export interface HarmReport {
  readonly caseRef: string;
  readonly at: string;
}

export interface IncidentCount {
  readonly country: string;
  readonly cases: number;
  readonly latestQuarter: string;
}

const NOT_ERASED = 'NOT EXISTS (SELECT FROM erased_case e WHERE e.case_ref = n.case_ref)';

/**
 * Locks incidents until the commit. Otherwise a concurrent departure and harm report would miss each other, and no alert would be raised.
 */
export async function lockIncidents(tx: Tx): Promise<void> {
  await tx.query(`SELECT pg_advisory_xact_lock(hashtextextended('incident marks', 0))`);
}

export async function insertDepartures(tx: Tx, departures: readonly ReturnDeparted[]): Promise<void> {
  await tx.query(
    `INSERT INTO taken_to (case_ref, version, country, departed_at, outside, revision)
     SELECT * FROM unnest($1::uuid[], $2::int[], $3::text[], $4::timestamptz[], $5::boolean[], $6::int[]) AS n (case_ref)
      WHERE ${NOT_ERASED} ON CONFLICT DO NOTHING`,
    (['caseRef', 'version', 'destinationCountry', 'departedAt', 'outside', 'revision'] as const).map((field) =>
      departures.map((one) => one[field]),
    ),
  );
}

/**
 * Matches a destination named after the departure, only while that departure is current. Once the person is back, a revision is a new plan.
 */
const DESTINATION_NAMED_LATER = `t.case_ref = ANY ($1) AND t.country IS NULL
  AND r.case_ref = t.case_ref AND r.event_version = t.version AND r.revision > t.revision AND r.country IS NOT NULL`;

export async function hasDestinationNamedLater(tx: Tx, caseRefs: readonly string[]): Promise<boolean> {
  return (await tx.query<unknown[]>(`SELECT FROM taken_to t, reviewed_return r WHERE ${DESTINATION_NAMED_LATER}`, [caseRefs])).length > 0;
}

export async function fillCountries(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(
    `UPDATE taken_to t SET country = r.country, named_revision = r.revision FROM reviewed_return r WHERE ${DESTINATION_NAMED_LATER}`,
    [caseRefs],
  );
}

export async function clearLaterDestinations(tx: Tx, reopenings: readonly ReturnReopened[]): Promise<void> {
  await tx.query(
    `UPDATE taken_to t SET country = NULL, named_revision = NULL FROM unnest($1::uuid[], $2::int[], $3::int[]) AS n (case_ref, version, revision)
      WHERE t.case_ref = n.case_ref AND t.version < n.version AND t.named_revision > n.revision`,
    (['caseRef', 'version', 'revision'] as const).map((field) => reopenings.map((one) => one[field])),
  );
}

export async function insertReports(tx: Tx, reports: readonly HarmReport[]): Promise<void> {
  await tx.query(
    `INSERT INTO harm_report (case_ref, reported_at)
     SELECT * FROM unnest($1::uuid[], $2::timestamptz[]) AS n (case_ref) WHERE ${NOT_ERASED} ON CONFLICT DO NOTHING`,
    [reports.map(({ caseRef }) => caseRef), reports.map(({ at }) => at)],
  );
}

export async function hasHarmReport(tx: Tx, caseRefs: readonly string[]): Promise<boolean> {
  return (await tx.query<unknown[]>('SELECT FROM harm_report WHERE case_ref = ANY ($1) LIMIT 1', [caseRefs])).length > 0;
}

/**
 * Counts each case once, by its first harm report after a departure, for the destination of the last departure before that report. A
 * removal may be dated when it became known, so its date can follow the report. Counts the whole of each quarter that had begun by `day`,
 * because otherwise daily queries would reveal the report date.
 */
export function countIncidents(tx: Tx, day = 'infinity'): Promise<IncidentCount[]> {
  return tx.query(
    `SELECT country, count(*)::int AS cases, to_char(max(quarter), 'YYYY-"Q"Q') AS "latestQuarter" FROM (
       SELECT DISTINCT ON (h.case_ref) t.country, date_trunc('quarter', h.reported_at AT TIME ZONE 'UTC') AS quarter
       FROM harm_report h JOIN taken_to t ON t.case_ref = h.case_ref AND (t.departed_at <= h.reported_at OR t.outside)
       ORDER BY h.case_ref, h.reported_at, greatest(t.departed_at, h.reported_at), t.version DESC) mark
     WHERE country IS NOT NULL AND quarter <= $1::date GROUP BY country`,
    [day],
  );
}
