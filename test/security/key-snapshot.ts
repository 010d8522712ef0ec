import type { TestSystem } from '../e2e/test-system.js';

const KEYS = `SELECT return_id::text AS id, md5(wrapped) AS wrapped FROM case_key UNION ALL SELECT name, md5(wrapped) FROM store_secret`;
/** Every encrypted record names its key. */
const IN_USE = `SELECT return_id::text AS id FROM case_key UNION SELECT person_ref::text FROM person_identity UNION SELECT key_id::text FROM draft`;

const keysOf = async (system: TestSystem): Promise<ReadonlyMap<string, string>> =>
  new Map((await system.rows<{ id: string; wrapped: string }>('intake-keys', KEYS)).map(({ id, wrapped }) => [id, wrapped]));

/**
 * Snapshots the key store, where changes cannot be traced to an account. Returns a function that lists the keys in use that have since been
 * lost or changed. Unused keys are ignored: a rolled-back registration leaves one, which is destroyed after a week.
 */
export async function snapshotKeys(system: TestSystem): Promise<() => Promise<string[]>> {
  const before = await keysOf(system);
  return async () => {
    const now = await keysOf(system);
    const inUse = await system.rows<{ id: string }>('intake', IN_USE);
    return [...inUse.map(({ id }) => id), 'root'].filter((id) => !now.has(id) || (before.get(id) ?? now.get(id)) !== now.get(id));
  };
}
