import { FACTS_KEPT_AFTER_ERASURE } from '@safeguard/contracts';
import type { LeftOfCase } from '@safeguard/contracts';
import type { Position, Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { EncryptedText } from '../../vault/identity-vault/encrypted-values.js';
import type { ErasureView } from './erasure.dto.js';

export interface PendingErasure {
  readonly erasureId: string;
  readonly returnId: string;
  readonly caseRef: string;
  readonly part: 'disclosures' | 'reports' | 'person' | 'file';
  readonly cause: 'closing' | 'retention' | 'request';
  readonly organisation: string;
  /** The persons whose keys are destroyed, ordered by reference: one person, or everybody if the whole case is erased. */
  readonly persons: readonly string[];
}

const planned = async (tx: Tx, calls: string, parameters: readonly unknown[]): Promise<number> =>
  (await tx.query<{ planned: number }[]>(`SELECT ${calls} AS planned`, [...parameters]))[0]?.planned ?? 0;

/** Plans the erasure of disclosures on closed cases. Returns how many erasures were planned. */
export const planDisclosureErasures = (tx: Tx, at: Date, limit: number): Promise<number> =>
  planned(tx, 'plan_disclosure_erasures($1, $2)', [at, limit]);

/** Plans the erasure of cases, removed persons and health reports whose retention period has ended. */
export const planRetention = (
  tx: Tx,
  at: Date,
  { closedBefore, arrivedBefore }: { readonly closedBefore: Date; readonly arrivedBefore: Date },
  limit: number,
): Promise<number> =>
  planned(tx, 'plan_erasures($1, $2, $4) + plan_person_erasures($1, $2, $4) + plan_report_erasures($1, $3, $4)', [
    at,
    closedBefore,
    arrivedBefore,
    limit,
  ]);

/** Returns the pending erasures. Requested erasures and erasures due at closing come before the retention backlog. */
export function pendingErasures(tx: Tx, { limit, except }: Portion): Promise<PendingErasure[]> {
  return tx.query<PendingErasure[]>(
    `SELECT e.erasure_id AS "erasureId", e.return_id AS "returnId", p.case_ref AS "caseRef", e.part, e.cause, p.organisation,
            ARRAY(SELECT n.person_ref FROM person n WHERE n.return_id = e.return_id
                   AND (e.part = 'file' OR e.part = 'person' AND n.person_ref = e.person_ref) ORDER BY n.person_ref) AS persons
       FROM erasure e JOIN planned_return p USING (return_id) WHERE e.key_destroyed_at IS NULL AND p.case_ref <> ALL ($2)
      ORDER BY e.cause = 'retention', e.asked_at, e.erasure_id LIMIT $1`,
    [limit, except],
  );
}

/**
 * Cancels an erasure that has not begun, if the case was reopened or has been held since retention planned it. Returns the cause, or null
 * if the erasure proceeds.
 */
export async function lapseErasure(tx: Tx, { erasureId, returnId, part, persons }: PendingErasure): Promise<'reopening' | 'hold' | null> {
  const rows = await tx.query<{ lapsed: boolean }[]>('SELECT lapse_erasure($1) AS lapsed', [erasureId]);
  if (rows[0]?.lapsed !== true) return null;
  if (part === 'reports') return 'hold';
  const reopened = await tx.query<object[]>(
    `SELECT FROM planned_return p WHERE p.return_id = $1 AND p.state <> 'closed'
        AND NOT EXISTS (SELECT FROM person n WHERE n.person_ref = $2 AND n.left_at IS NOT NULL)`,
    [returnId, part === 'person' ? persons[0] : null],
  );
  return reopened.length > 0 ? 'reopening' : 'hold';
}

export async function eraseContents(tx: Tx, erasureId: string, commitment: string | null, at: Date): Promise<boolean> {
  const rows = await tx.query<{ erased: boolean }[]>('SELECT erase_contents($1, $2, $3) AS erased', [erasureId, commitment, at]);
  return rows[0]?.erased ?? false;
}

/** Marks the erasure as finished and returns the key's first recorded commitment. Returns undefined if another worker finished it. */
export async function finishErasure(tx: Tx, erasureId: string, at: Date): Promise<{ readonly commitment: string | null } | undefined> {
  const [rows] = await tx.query<[{ commitment: string | null }[], number]>(
    'UPDATE erasure SET key_destroyed_at = $2 WHERE erasure_id = $1 AND key_destroyed_at IS NULL RETURNING commitment',
    [erasureId, at],
  );
  return rows[0];
}

/** Removes the details by which an erased case could be recognised, unless at least `crowd` cases are alike. */
export async function unlinkCase(tx: Tx, returnId: string, crowd: number): Promise<LeftOfCase> {
  const rows = await tx.query<{ left: LeftOfCase }[]>('SELECT unlink_case($1, $2, $3) AS left', [
    returnId,
    FACTS_KEPT_AFTER_ERASURE,
    crowd,
  ]);
  return rows[0]?.left ?? 'codes';
}

/** Returns the given cases that are erased or about to be erased. */
export async function erasedAmong(tx: Tx, caseRefs: readonly string[]): Promise<ReadonlySet<string>> {
  const rows = await tx.query<{ ref: string }[]>(
    `SELECT p.case_ref AS ref FROM erasure e JOIN planned_return p USING (return_id) WHERE p.case_ref = ANY ($1::uuid[]) AND e.part = 'file'`,
    [caseRefs],
  );
  return new Set(rows.map(({ ref }) => ref));
}

/** Deletes the records whose retention period has ended, and returns their cases and organisations. */
export function deleteExpiredRecords(
  tx: Tx,
  closedBefore: Date,
  limit: number,
): Promise<{ readonly caseRef: string; readonly organisation: string }[]> {
  return tx.query('SELECT case_ref AS "caseRef", organisation FROM delete_expired_cases($1, $2)', [closedBefore, limit]);
}

/** Returns the status of a person who is to be erased separately from the case, or undefined if the person is not on this case. */
export async function findPersonStatus(
  tx: Tx,
  returnId: string,
  personRef: string,
): Promise<{ readonly hasLeft: boolean; readonly isLast: boolean } | undefined> {
  const rows = await tx.query<{ hasLeft: boolean; isLast: boolean }[]>(
    `SELECT n.left_at IS NOT NULL AS "hasLeft", NOT EXISTS (SELECT FROM person o WHERE o.return_id = n.return_id AND o.person_ref <> n.person_ref
                AND o.left_at IS NULL AND NOT EXISTS (SELECT FROM erasure e WHERE e.return_id = o.return_id AND e.person_ref = o.person_ref)) AS "isLast"
       FROM person n WHERE n.return_id = $1 AND n.person_ref = $2`,
    [returnId, personRef],
  );
  return rows[0];
}

/** Returns every hold that prevents the case's routine erasure, with danger first. */
export async function holdsOf(tx: Tx, returnId: string): Promise<string[]> {
  const rows = await tx.query<{ hold: string }[]>('SELECT unnest(retention_holds($1)) AS hold', [returnId]);
  return rows.map(({ hold }) => hold);
}

/** Returns the legal holds that have not been released, newest first. */
export function activeHoldGrounds(
  tx: Tx,
  returnId: string,
  limit: number | null,
): Promise<(EncryptedText & { readonly recordedAt: Date; readonly recordedBy: string })[]> {
  return tx.query(
    `SELECT act_id AS "actId", recorded_at AS "recordedAt", recorded_by AS "recordedBy", sealed FROM act a
      WHERE return_id = $1 AND kind = 'hold-file'
        AND NOT EXISTS (SELECT FROM act r WHERE r.return_id = $1 AND r.kind = 'release-file' AND (r.recorded_at, r.act_id) > (a.recorded_at, a.act_id))
      ORDER BY recorded_at DESC, act_id DESC LIMIT $2`,
    [returnId, limit],
  );
}

/** Returns whether it is too late for a hold. No hold stops an erasure that has begun or was requested. */
export async function isTooLateToHold(tx: Tx, returnId: string): Promise<boolean> {
  const rows = await tx.query<object[]>(
    `SELECT FROM erasure WHERE return_id = $1 AND part = 'file' AND (cause = 'request' OR contents_erased_at IS NOT NULL)`,
    [returnId],
  );
  return rows.length > 0;
}

/** Requests the erasure of one person, or of the whole case if `personRef` is null. Returns false if it was already requested. */
export async function insertErasure(
  tx: Tx,
  of: { readonly erasureId: string; readonly returnId: string; readonly personRef: string | null; readonly userId: string },
  at: Date,
): Promise<boolean> {
  const rows = await tx.query<unknown[]>(
    `INSERT INTO erasure (erasure_id, return_id, part, person_ref, cause, asked_by, asked_at)
     SELECT $1, $2, CASE WHEN $3::uuid IS NULL THEN 'file' ELSE 'person' END, $3, 'request', $4, $5
      WHERE NOT EXISTS (SELECT FROM erasure e WHERE e.return_id = $2 AND e.part = 'file')
     ON CONFLICT DO NOTHING RETURNING erasure_id`,
    [of.erasureId, of.returnId, of.personRef, of.userId, at],
  );
  return rows.length === 1;
}

const VIEW = `e.erasure_id AS "erasureId", p.case_ref AS "caseRef", e.part, e.person_ref AS "personRef", e.cause, e.asked_at AS "askedAt", e.commitment,
  CASE WHEN NOT e.is_key_back THEN e.key_destroyed_at END AS "keyDestroyedAt", e.is_key_back AS "isKeyBack",
  e.confirmed_by AS "confirmedBy", e.confirmed_at AS "confirmedAt"`;

export function listErasures(tx: Tx, organisation: string, before: Position | undefined, limit: number): Promise<ErasureView[]> {
  return tx.query<ErasureView[]>(
    `SELECT ${VIEW} FROM erasure e JOIN planned_return p USING (return_id)
      WHERE p.organisation = $1 AND ($2::timestamptz IS NULL OR (e.asked_at, e.erasure_id) < ($2, $3::uuid))
      ORDER BY e.asked_at DESC, e.erasure_id DESC LIMIT $4`,
    [organisation, before?.at ?? null, before?.id ?? null, limit],
  );
}

export async function confirmErasure(tx: Tx, erasureId: string, userId: string, at: Date): Promise<ErasureView | undefined> {
  await tx.query(
    `UPDATE erasure SET confirmed_by = $2, confirmed_at = $3
      WHERE erasure_id = $1 AND key_destroyed_at IS NOT NULL AND NOT is_key_back AND confirmed_at IS NULL`,
    [erasureId, userId, at],
  );
  const rows = await tx.query<ErasureView[]>(
    `SELECT ${VIEW} FROM erasure e JOIN planned_return p USING (return_id) WHERE e.erasure_id = $1`,
    [erasureId],
  );
  return rows[0];
}

/** Returns the organisation's closed cases whose retention period is still running, in the order in which it ends. */
export function closedAfter(tx: Tx, organisation: string, after: Date, limit: number): Promise<{ caseRef: string; closedAt: Date }[]> {
  return tx.query(
    `SELECT p.case_ref AS "caseRef", p.state_since AS "closedAt" FROM planned_return p
      WHERE p.organisation = $1 AND p.state = 'closed' AND p.state_since > $2
        AND EXISTS (SELECT FROM case_key k WHERE k.return_id = p.return_id) ORDER BY p.state_since LIMIT $3`,
    [organisation, after, limit],
  );
}

/** Returns the organisation's unerased cases that ended before `endedBefore`, oldest first. A case without a hold is about to be erased. */
export function keptCases(
  tx: Tx,
  organisation: string,
  endedBefore: Date,
  after: string | null,
  limit: number,
): Promise<{ returnId: string; caseRef: string; hold: string | null }[]> {
  return tx.query(
    `SELECT p.return_id AS "returnId", p.case_ref AS "caseRef",
            CASE p.state WHEN 'closed' THEN retention_hold(p.return_id) ELSE 'not-closed' END AS hold
       FROM planned_return p JOIN case_key k USING (return_id)
      WHERE p.organisation = $1 AND p.state_since <= $2
        AND p.state IN ('closed', 'withdrawn', 'refused', 'departed', 'departed-outside', 'arrived', 'in-follow-up')
        AND ($3::uuid IS NULL OR p.return_id > $3) ORDER BY p.return_id LIMIT $4`,
    [organisation, endedBefore, after, limit],
  );
}
