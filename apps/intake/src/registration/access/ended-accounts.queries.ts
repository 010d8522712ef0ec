import type { Tx } from '@safeguard/persistence';
import type { InvitationDto } from './access.dto.js';

export interface HeldAccess extends Pick<InvitationDto, 'userId' | 'role'> {
  /** The reference of a return, or the id of a referral. */
  readonly caseRef: string;
  /** Null for a referral. */
  readonly organisation: string | null;
}

const IS_OF_ENDED_ACCOUNT = `a.ended_at IS NULL AND encode(sha256(convert_to(a.user_id, 'UTF8')), 'hex') = ANY ($1)`;

/** Returns the access that these accounts still have to cases and referrals that are not closed. `digests` come from `revocationDigest`. */
export const accessHeldBy = (tx: Tx, digests: readonly string[]): Promise<HeldAccess[]> =>
  tx.query(
    `SELECT p.case_ref AS "caseRef", p.organisation, a.user_id AS "userId", a.role FROM case_access a JOIN planned_return p USING (return_id)
      WHERE ${IS_OF_ENDED_ACCOUNT} AND a.role NOT IN ('identifier', 'assessor') AND p.state <> 'closed'
      UNION ALL
     SELECT a.referral_id, NULL, a.user_id, a.role FROM referral_access a JOIN referral r USING (referral_id)
      WHERE ${IS_OF_ENDED_ACCOUNT} AND r.closed_at IS NULL`,
    [digests],
  );
