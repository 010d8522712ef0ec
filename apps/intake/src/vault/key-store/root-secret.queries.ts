import type { DataSource } from 'typeorm';

export interface KnownKeyStore {
  readonly mark: string | null;
  /** The database owner has declared a key store permanently lost, and no identity has been entered since. */
  readonly wasGivenUp: boolean;
  /** A sample of the persons on file, used to recognise the key store while no key store mark is recorded. */
  readonly personRefs: readonly string[];
}

export async function knownKeyStore(cases: DataSource): Promise<KnownKeyStore> {
  const [known] = await cases.query<[KnownKeyStore]>(
    'SELECT mark, was_given_up AS "wasGivenUp", person_refs AS "personRefs" FROM known_key_store()',
  );
  return known;
}

/** Records the key store's mark unless one exists, and returns whether it matches the recorded one. */
export async function recordKeyStoreMark(cases: DataSource, mark: string): Promise<boolean> {
  const [{ fits }] = await cases.query<[{ fits: boolean }]>('SELECT note_key_store($1) AS fits', [mark]);
  return fits;
}

export async function holdsNoKey(store: DataSource): Promise<boolean> {
  return (await store.query<unknown[]>('SELECT FROM case_key LIMIT 1')).length === 0;
}
