import type { Tx } from '@safeguard/persistence';

/** Who is kept from the case `s`: barred by an authority, or by its own word of a conflict of interest (docs/concepts/support.md). */
const KEPT_AWAY = `s.barred_partners || ARRAY(
  SELECT o.partner_id FROM offer o WHERE o.case_ref = s.case_ref AND o.decline_reason = 'conflict-of-interest'
  UNION SELECT k.partner_id FROM confirmation k WHERE k.case_ref = s.case_ref AND k.end_reason = 'conflict-of-interest')`;

/** The case of a request that the caller may see: row-level security decides. */
export async function caseOfRequest(tx: Tx, requestId: string): Promise<string | undefined> {
  const rows = await tx.query<{ caseRef: string }[]>('SELECT case_ref AS "caseRef" FROM support_request WHERE support_request_id = $1', [
    requestId,
  ]);
  return rows[0]?.caseRef;
}

/** What partners are called. */
export async function namesOf(tx: Tx, partnerIds: readonly string[]): Promise<ReadonlyMap<string, string>> {
  const rows = await tx.query<{ id: string; name: string }[]>('SELECT partner_id AS id, name FROM partner WHERE partner_id = ANY ($1)', [
    partnerIds,
  ]);
  return new Map(rows.map(({ id, name }) => [id, name]));
}

/** Under the lock of the case. Who was barred and is no longer is remembered as admitted. */
export async function setBarred(tx: Tx, caseRef: string, barred: readonly string[], at: Date): Promise<void> {
  await tx.query(
    `UPDATE support_case SET barred_partners = $2, last_barred_at = CASE WHEN barred_partners @> $2 THEN last_barred_at ELSE $3 END,
       admitted_partners = ARRAY(SELECT unnest(admitted_partners || barred_partners) EXCEPT SELECT unnest($2::uuid[])) WHERE case_ref = $1`,
    [caseRef, barred, at],
  );
}

/** Under the lock of the cases: what was admitted in related ones says nothing of a bar that came later, as long as that stands. */
export async function forgetAdmission(tx: Tx, bar: NewBar, related: readonly string[]): Promise<void> {
  await tx.query(
    `UPDATE support_case SET admitted_partners = array_remove(admitted_partners, $2)
      WHERE case_ref = ANY ($3) AND $2 = ANY (admitted_partners)
        AND coalesce((SELECT $2 = ANY (${KEPT_AWAY}) FROM support_case s WHERE s.case_ref = $1),
                     EXISTS (SELECT FROM erased_case e WHERE e.case_ref = $1))`,
    [bar.caseRef, bar.partnerId, related],
  );
}

/** The organisations that are kept from each of these cases. */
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
 * Partners that are kept from one case of a group and not yet from another, also from one whose facts are still on their way. A member's
 * `partnerId` is a bar that a message tells of: it is believed where the case has gone with its erasure, and its bars with it.
 */
export function barsToPassOn(
  tx: Tx,
  groups: readonly (readonly { readonly caseRef: string; readonly partnerId?: string | undefined }[])[],
): Promise<NewBar[]> {
  const members = groups.flat();
  return tx.query(
    `WITH member AS MATERIALIZED (
       SELECT m.of_group, m.case_ref, c.kept_away || c.admitted_partners AS decided,
              coalesce(c.kept_away, (SELECT ARRAY[m.told] FROM erased_case e WHERE e.case_ref = m.case_ref AND m.told IS NOT NULL)) AS kept_away
         FROM unnest($1::int[], $2::uuid[], $3::uuid[]) m (of_group, case_ref, told)
         LEFT JOIN LATERAL (SELECT ${KEPT_AWAY} AS kept_away, s.admitted_partners FROM support_case s WHERE s.case_ref = m.case_ref LIMIT 1) c ON true)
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
 * Locks these cases in one order for all. One that is not known yet gets a row of revision 0 and of nobody's authority, which its
 * facts find; one that is just being made is waited for.
 */
export async function lockOrReserve(tx: Tx, caseRefs: readonly string[]): Promise<void> {
  await tx.query(
    `INSERT INTO support_case AS c (case_ref, authority) SELECT DISTINCT ref, '' FROM unnest($1::uuid[]) ref ORDER BY ref
     ON CONFLICT (case_ref) DO UPDATE SET authority = c.authority WHERE false`,
    [caseRefs],
  );
}

/** Under the lock of the cases, which have none of these yet. */
export async function addBars(tx: Tx, bars: readonly NewBar[], at: Date): Promise<void> {
  await tx.query(
    `UPDATE support_case SET last_barred_at = $3, barred_partners = barred_partners || ARRAY(
       SELECT b.id FROM unnest($1::uuid[], $2::uuid[]) b (ref, id) WHERE b.ref = case_ref) WHERE case_ref = ANY ($1)`,
    [bars.map(({ caseRef }) => caseRef), bars.map(({ partnerId }) => partnerId), at],
  );
}
