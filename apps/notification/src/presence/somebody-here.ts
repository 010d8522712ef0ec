import { TOLD_BY_INVITATION } from '@safeguard/contracts';

/** SQL: when somebody of that organisation last signed in. No machine, which outlives a mandate, and no guest, whom any authority invites. */
export const lastHereOf = (organisation: string): string => `(SELECT max(here.seen_on) FROM account_presence here
  WHERE here.organisation = ${organisation} AND isfinite(here.seen_on) AND NOT here.roles <@ '{${TOLD_BY_INVITATION.join()}}')`;
