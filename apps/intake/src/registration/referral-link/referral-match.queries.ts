import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';
import type { MatchedTravel } from './return-news.js';

/* A return that may match a referral. All queries in this file need the system context. */

export interface ReturnToMatch {
  readonly returnId: string;
  readonly caseRef: string;
  readonly organisation: string;
}

export async function returnToMatch(tx: Tx, caseRef: string | null, digits: string | null = null): Promise<ReturnToMatch | undefined> {
  const sql = 'SELECT return_id AS "returnId", case_ref AS "caseRef", organisation FROM return_to_match($1, $2)';
  return (await tx.query<ReturnToMatch[]>(sql, [caseRef, digits]))[0];
}

/** Locks the returns of these referrals' matches and candidates, or only of their links. Call it before changing those matches. */
export async function lockReturnsOf(tx: Tx, referralIds: readonly string[], { linksOnly = false } = {}): Promise<void> {
  await tx.query('SELECT lock_returns_of_referrals($1, $2)', [referralIds, linksOnly]);
}

export async function findReturnsOf(tx: Tx, referralId: string): Promise<void> {
  await tx.query('SELECT find_returns_of_referral($1)', [referralId]);
}

/**
 * Marks a referral's matches for synchronisation after the referral changes. Links are always marked, and other matches only if the
 * identity changed.
 */
export async function markDue(
  tx: Tx,
  referralId: string,
  change: { readonly identity: boolean; readonly retraction: boolean },
): Promise<void> {
  await tx.query(
    `UPDATE referral_match SET is_due = true, has_retraction = has_retraction OR $3 AND status = 'linked'
      WHERE referral_id = $1 AND (status = 'linked' OR $2)`,
    [referralId, change.identity, change.retraction],
  );
}

/** Moves the open matches and links of a duplicate file to the file that it was attached to. */
export async function moveMatches(tx: Tx, from: string, to: string): Promise<void> {
  await tx.query(
    `INSERT INTO referral_match AS m (referral_id, return_id, person_ref, case_ref, authority, person_role, source, status, strength,
                                      comparison, is_settled, found_at, decided_at, moved_from)
     SELECT $2, return_id, person_ref, case_ref, authority, person_role, source, status, strength, comparison, is_settled, found_at, decided_at,
            $1::uuid || moved_from
       FROM referral_match WHERE referral_id = $1 AND status IN ('open', 'linked')
         ON CONFLICT (referral_id, person_ref) DO UPDATE
        SET status = excluded.status, is_settled = excluded.is_settled, found_at = excluded.found_at,
            decided_at = excluded.decided_at, rejected_by = '{}', is_due = true, moved_from = excluded.moved_from
      WHERE m.status <> 'linked'`,
    [from, to],
  );
  await tx.query('DELETE FROM referral_match WHERE referral_id = $1', [from]);
}

/**
 * Undoes `moveMatches`, and also moves the links among `linkIds`. Returns the ids that the matches had. Each is inserted before it is
 * deleted, so no hold ends in between.
 */
export async function moveMatchesBack(tx: Tx, from: string, to: string, linkIds: readonly string[]): Promise<string[]> {
  const moved = `referral_match WHERE referral_id = $1 AND (moved_from[1] = $2 OR (status = 'linked' AND match_id = ANY ($3::uuid[])))`;
  await tx.query(
    `INSERT INTO referral_match AS m (referral_id, return_id, person_ref, case_ref, authority, person_role, source, status, strength,
                                      comparison, is_settled, found_at, decided_at, moved_from)
     SELECT $2, return_id, person_ref, case_ref, authority, person_role, source, CASE status WHEN 'linked' THEN status ELSE 'open' END,
            strength, comparison, is_settled, found_at, CASE status WHEN 'linked' THEN decided_at END, moved_from[2:]
       FROM ${moved}
         ON CONFLICT (referral_id, person_ref) DO UPDATE
        SET status = excluded.status, is_settled = excluded.is_settled, decided_at = excluded.decided_at, rejected_by = '{}', is_due = true
      WHERE excluded.status = 'linked'`,
    [from, to, linkIds],
  );
  const rows = await tx.query<{ id: string }[]>(`WITH gone AS (DELETE FROM ${moved} RETURNING match_id AS id) SELECT id FROM gone`, [
    from,
    to,
    linkIds,
  ]);
  return rows.map(({ id }) => id);
}

export function dueReturns(tx: Tx, { limit, except }: Portion): Promise<{ caseRef: string }[]> {
  const sql = 'SELECT DISTINCT case_ref AS "caseRef" FROM referral_match WHERE is_due AND case_ref <> ALL ($2::uuid[]) LIMIT $1';
  return tx.query(sql, [limit, except]);
}

/**
 * Returns the matches with unannounced events. The match id is returned as `caseRef`, because `Portions` identifies items by that field.
 */
export function matchesWithNews(tx: Tx, { limit, except }: Portion): Promise<{ caseRef: string }[]> {
  return tx.query('SELECT match_id AS "caseRef" FROM referral_match WHERE has_news AND match_id <> ALL ($2::uuid[]) LIMIT $1', [
    limit,
    except,
  ]);
}

export async function lockReferralOf(tx: Tx, matchId: string): Promise<void> {
  await tx.query(
    'SELECT FROM referral WHERE referral_id = (SELECT referral_id FROM referral_match WHERE match_id = $1) FOR NO KEY UPDATE',
    [matchId],
  );
}

export function travelOf(tx: Tx, matchIds: readonly string[]): Promise<MatchedTravel[]> {
  return tx.query(
    `SELECT match_id AS "matchId", has_left AS "hasLeft", state, earliest::text, latest::text, booked_on::text AS "bookedOn",
            departed_on::text AS "departedOn", outside
       FROM travel_of_matches($1)`,
    [matchIds],
  );
}
