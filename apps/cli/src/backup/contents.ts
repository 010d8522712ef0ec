/** What the two archives hold. */

export const INTAKE = 'safeguard_intake';
export const KEY_STORE = 'safeguard_intake_keys';
export const EVIDENCE_FILES = 'files.tar';
export const SECRETS = 'secrets.tar';

/**
 * Tables whose rows are left out: the blind indexes and the idempotency keys. The secret behind them survives an erasure, so an old
 * archive would let somebody guess an erased person's birth date and document numbers. Intake rebuilds the indexes before it serves.
 */
export const WITHOUT_ROWS: readonly string[] = ['person_token', 'referral_token', 'idempotency_key'];

export const dumpName = (database: string): string => `${database}.dump`;
