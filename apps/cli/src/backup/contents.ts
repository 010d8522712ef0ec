/** Names of the databases and members in the two archives. */

export const INTAKE = 'safeguard_intake';
export const KEY_STORE = 'safeguard_intake_keys';
export const EVIDENCE_FILES = 'files.tar';
export const SECRETS = 'secrets.tar';

/**
 * Tables dumped without rows: the blind indexes and the idempotency keys. Their secret survives an erasure, so an old archive would let
 * somebody guess an erased person's birth date and document numbers. Intake rebuilds the indexes before it serves requests.
 */
export const SCHEMA_ONLY_TABLES: readonly string[] = ['person_token', 'referral_token', 'idempotency_key'];

export const dumpName = (database: string): string => `${database}.dump`;
