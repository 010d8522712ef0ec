import type { Tx } from '@safeguard/persistence';
import type { Period } from './periods.js';
import type { Observation } from './tables.js';

/** Returns one page of the referrals that were open, or could still change, in a period. */
export async function referralsIn(tx: Tx, mechanism: string, { from, before }: Period, after: string, limit: number): Promise<string[]> {
  const rows = await tx.query<{ referralId: string }[]>(
    `SELECT referral_id AS "referralId" FROM referral
     WHERE mechanism = $1 AND referred_at < $3 AND (closed_at IS NULL OR closed_at >= $2) AND referral_id > $4 ORDER BY referral_id LIMIT $5`,
    [mechanism, from, before, after, limit],
  );
  return rows.map(({ referralId }) => referralId);
}

/** Returns the events that are counted without a referral: anonymous notifications, matches with returns and packages from abroad. */
export async function eventsIn(tx: Tx, mechanism: string, { name, from, before }: Period): Promise<Observation[]> {
  const rows = await tx.query<{ id: Observation[0]; code: string }[]>(
    `WITH matches AS (
       SELECT m.authority, m.status FROM referral_match m JOIN referral r USING (referral_id)
       WHERE r.mechanism = $1 AND m.status IN ('open', 'linked', 'different') AND m.found_at >= $3 AND m.found_at < $4)
     SELECT 'notifications' AS id, referrer_kind AS code FROM referral_notification WHERE mechanism = $1 AND quarter = $2
     UNION ALL SELECT 'match-authorities', authority FROM matches
     UNION ALL SELECT 'match-results', status FROM matches
     UNION ALL SELECT 'packages-received', state FROM referral_package WHERE mechanism = $1 AND received_at >= $3 AND received_at < $4`,
    [mechanism, name, from, before],
  );
  return rows.map(({ id, code }) => [id, code]);
}
