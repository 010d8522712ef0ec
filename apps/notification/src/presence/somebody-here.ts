import { TOLD_BY_INVITATION } from '@safeguard/contracts';

/** SQL: that row of `account_presence` is of a person who was not removed, or has been here on a later day. */
export const staysOn = (row: string): string =>
  `isfinite(${row}.seen_on) AND (${row}.seen_on <= (${row}.removed_at AT TIME ZONE 'UTC')::date) IS NOT TRUE`;

/** SQL: when somebody of that organisation last signed in. No machine, which outlives a mandate, and no guest, whom any authority invites. */
export const lastHereOf = (organisation: string): string => `(SELECT max(here.seen_on) FROM account_presence here
  WHERE here.organisation = ${organisation} AND ${staysOn('here')} AND NOT here.roles <@ '{${TOLD_BY_INVITATION.join()}}')`;
