/**
 * Selects the subjects of dead letters that may still be resent, or have just been resent. Records that supersede those dead letters must
 * be kept until the resend is processed.
 */
export const RESENDABLE_SUBJECTS = `SELECT lower(headers ->> 'cloudEvents:subject') FROM dead_letter
  WHERE (settled_at IS NULL OR alert_key IS NOT NULL) AND headers ->> 'cloudEvents:subject' IS NOT NULL`;
