import type { Tx } from '@safeguard/persistence';
import type { ReferralAccessEntryView } from './referral-privacy.dto.js';

/** Returns every organisation's accesses, newest first. It needs the system context. A null `limit` returns all of them. */
export async function accessesTo(
  tx: Tx,
  referralIds: readonly string[],
  before: string | null,
  limit: number | null,
): Promise<ReferralAccessEntryView[]> {
  const rows = await tx.query<(Omit<ReferralAccessEntryView, 'at'> & { at: Date })[]>(
    `SELECT audit_entry_id::text AS entry, recorded_at AS at, action, actor, organisation, roles FROM audit_entry
      WHERE subject = ANY ($1) AND ($2::bigint IS NULL OR audit_entry_id < $2) ORDER BY audit_entry_id DESC LIMIT $3`,
    [referralIds, before, limit],
  );
  return rows.map((row) => ({ ...row, at: row.at.toISOString() }));
}
