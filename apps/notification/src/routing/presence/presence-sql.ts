import { NOTIFIED_BY_INVITATION } from '@safeguard/contracts';

/** An SQL condition: this `account_presence` row belongs to a human user who was not removed, or has signed in on a later day. */
export const isCurrentUserSql = (row: string): string =>
  `isfinite(${row}.seen_on) AND (${row}.seen_on <= (${row}.removed_at AT TIME ZONE 'UTC')::date) IS NOT TRUE`;

/**
 * An SQL expression for the last sign-in by a user of the organisation. It ignores machine accounts, which outlive a mandate, and guests,
 * whom any authority can invite.
 */
export const lastSignInSql = (organisation: string): string => `(SELECT max(here.seen_on) FROM account_presence here
  WHERE here.organisation = ${organisation} AND ${isCurrentUserSql('here')} AND NOT here.roles <@ '{${NOTIFIED_BY_INVITATION.join()}}')`;
