import type { Tx } from '@safeguard/persistence';

/**
 * An SQL expression for the partners excluded from case `s`, by an authority's bar or their own declared conflict of interest
 * (docs/concepts/support.md).
 */
const EXCLUDED_PARTNERS = `s.barred_partners || ARRAY(
  SELECT o.partner_id FROM offer o WHERE o.case_ref = s.case_ref AND o.decline_reason = 'conflict-of-interest'
  UNION SELECT k.partner_id FROM confirmation k WHERE k.case_ref = s.case_ref AND k.end_reason = 'conflict-of-interest')`;

/** Returns the case of a request, if row-level security lets the caller see it. */
export async function caseOfRequest(tx: Tx, requestId: string): Promise<string | undefined> {
  const rows = await tx.query<{ caseRef: string }[]>('SELECT case_ref AS "caseRef" FROM support_request WHERE support_request_id = $1', [
    requestId,
  ]);
  return rows[0]?.caseRef;
}

/** Returns the partners' names by id. */
export async function namesOf(tx: Tx, partnerIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const rows = await tx.query<{ id: string; name: string }[]>('SELECT partner_id AS id, name FROM partner WHERE partner_id = ANY ($1)', [
    partnerIds,
  ]);
  return new Map(rows.map(({ id, name }) => [id, name]));
}

/** Returns the partners that the authority has barred from the case. */
export async function barsOf(tx: Tx, caseRef: string): Promise<string[]> {
  const rows = await tx.query<{ id: string }[]>('SELECT unnest(barred_partners) AS id FROM support_case WHERE case_ref = $1', [caseRef]);
  return rows.map(({ id }) => id);
}

/** Stores the case's barred partners. A partner that is no longer barred is recorded as admitted. The case must be locked. */
export async function setBarred(tx: Tx, caseRef: string, barred: readonly string[], at: Date): Promise<void> {
  await tx.query(
    `UPDATE support_case SET barred_partners = $2, last_barred_at = CASE WHEN barred_partners @> $2 THEN last_barred_at ELSE $3 END,
       admitted_partners = ARRAY(SELECT unnest(admitted_partners || barred_partners) EXCEPT SELECT unnest($2::uuid[])) WHERE case_ref = $1`,
    [caseRef, barred, at],
  );
}

/** Clears earlier readmissions in linked cases, which do not apply to a later bar while it is active. The cases must be locked. */
export async function clearAdmission(tx: Tx, bar: NewBar, related: readonly string[]): Promise<void> {
  await tx.query(
    `UPDATE support_case SET admitted_partners = array_remove(admitted_partners, $2)
      WHERE case_ref = ANY ($3) AND $2 = ANY (admitted_partners)
        AND coalesce((SELECT $2 = ANY (${EXCLUDED_PARTNERS}) FROM support_case s WHERE s.case_ref = $1),
                     EXISTS (SELECT FROM erased_case e WHERE e.case_ref = $1))`,
    [bar.caseRef, bar.partnerId, related],
  );
}

/** Returns the organisations that are barred from each of these cases. */
export function barredFrom(tx: Tx, caseRefs: readonly string[]): Promise<{ caseRef: string; organisations: string[] }[]> {
  return tx.query(
    `SELECT c.case_ref AS "caseRef", ARRAY(SELECT p.organisation FROM partner p WHERE p.partner_id = ANY (c.barred_partners)) AS organisations
       FROM support_case c WHERE c.case_ref = ANY ($1)`,
    [caseRefs],
  );
}

export interface NewBar {
  readonly caseRef: string;
  readonly partnerId: string;
}

/**
 * Returns the bars that one case of a group has and another lacks, including cases whose facts have not arrived. A member's `partnerId` is
 * a barred partner named in a message, which is trusted if the case was erased together with its bars.
 */
export function missingBars(
  tx: Tx,
  groups: readonly (readonly { readonly caseRef: string; readonly partnerId?: string | undefined }[])[],
): Promise<NewBar[]> {
  const members = groups.flat();
  return tx.query(
    `WITH member AS MATERIALIZED (
       SELECT m.of_group, m.case_ref, c.kept_away || c.admitted_partners AS decided,
              coalesce(c.kept_away, (SELECT ARRAY[m.told] FROM erased_case e WHERE e.case_ref = m.case_ref AND m.told IS NOT NULL)) AS kept_away
         FROM unnest($1::int[], $2::uuid[], $3::uuid[]) m (of_group, case_ref, told)
         LEFT JOIN LATERAL (SELECT ${EXCLUDED_PARTNERS} AS kept_away, s.admitted_partners FROM support_case s WHERE s.case_ref = m.case_ref LIMIT 1) c ON true)
     SELECT DISTINCT m.case_ref AS "caseRef", b.id AS "partnerId"
       FROM member m JOIN (SELECT DISTINCT of_group, unnest(kept_away) AS id FROM member) b USING (of_group)
      WHERE coalesce(b.id <> ALL (m.decided), NOT EXISTS (SELECT FROM erased_case e WHERE e.case_ref = m.case_ref))`,
    [
      groups.flatMap((refs, index) => refs.map(() => index)),
      members.map(({ caseRef }) => caseRef),
      members.map(({ partnerId }) => partnerId ?? null),
    ],
  );
}

/**
 * Locks these cases in a fixed order. An unknown case gets a placeholder row with revision 0 and no authority, which its facts later fill.
 * It waits for a case that is just being created.
 */
export async function lockOrReserve(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(
    `INSERT INTO support_case AS c (case_ref, authority) SELECT DISTINCT ref, '' FROM unnest($1::uuid[]) ref ORDER BY ref
     ON CONFLICT (case_ref) DO UPDATE SET authority = c.authority WHERE false`,
    [caseRefs],
  );
}

/** Adds bars to cases. The cases must be locked, and must not have these bars yet. */
export async function addBars(tx: Tx, bars: readonly NewBar[], at: Date): Promise<void> {
  await tx.query(
    `UPDATE support_case SET last_barred_at = $3, barred_partners = barred_partners || ARRAY(
       SELECT b.id FROM unnest($1::uuid[], $2::uuid[]) b (ref, id) WHERE b.ref = case_ref) WHERE case_ref = ANY ($1)`,
    [bars.map(({ caseRef }) => caseRef), bars.map(({ partnerId }) => partnerId), at],
  );
}

/** Returns the partner that looks after a departed person although it no longer leads, or null. Must run as the system. */
export async function formerLeadOf(tx: Tx, caseRef: string): Promise<string | null> {
  const rows = await tx.query<{ partnerId: string | null }[]>(
    `SELECT a.partner_id AS "partnerId" FROM arrival a WHERE a.case_ref = $1 AND a.state <> 'called-off'
       AND NOT EXISTS (SELECT FROM confirmation k WHERE k.case_ref = $1 AND k.partner_id = a.partner_id AND k.lead AND k.state = 'standing')`,
    [caseRef],
  );
  return rows[0]?.partnerId ?? null;
}
