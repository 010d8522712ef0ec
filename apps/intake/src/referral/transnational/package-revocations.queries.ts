import type { Tx } from '@safeguard/persistence';
import type { Portion } from '@safeguard/platform';

/** Returns the referrals that have a package, created since `since`, with neither an outcome nor a delivered revocation. */
export const referralsWithOpenPackages = (tx: Tx, since: Date, except: Portion['except']): Promise<{ referralId: string }[]> =>
  tx.query(
    `SELECT DISTINCT p.referral_id AS "referralId" FROM referral_record p
      WHERE p.kind = 'package' AND p.recorded_at >= $1 AND p.referral_id <> ALL ($2) AND NOT EXISTS (
              SELECT FROM referral_record r WHERE r.referral_id = p.referral_id AND r.facts ->> 'packageId' = p.record_id::text
                 AND (r.kind = 'package-outcome' OR r.facts ->> 'message' = 'revocation'))`,
    [since, except],
  );
