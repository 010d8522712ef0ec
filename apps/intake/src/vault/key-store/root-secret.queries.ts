import type { DataSource } from 'typeorm';

export interface KnownKeyStore {
  readonly mark: string | null;
  /** The owner has said that a key store is gone for good, and nobody was named since. */
  readonly wasGivenUp: boolean;
  /** While there is no mark: some of those on file. */
  readonly personRefs: readonly string[];
}

export async function knownKeyStore(cases: DataSource): Promise<KnownKeyStore> {
  const [known] = await cases.query<[KnownKeyStore]>(
    'SELECT mark, was_given_up AS "wasGivenUp", person_refs AS "personRefs" FROM known_key_store()',
  );
  return known;
}

/** Whether it is the mark on record; whoever comes first decides what that is. */
export async function noteKeyStore(cases: DataSource, mark: string): Promise<boolean> {
  const [{ fits }] = await cases.query<[{ fits: boolean }]>('SELECT note_key_store($1) AS fits', [mark]);
  return fits;
}

export async function holdsNoKey(store: DataSource): Promise<boolean> {
  return (await store.query<unknown[]>('SELECT FROM case_key LIMIT 1')).length === 0;
}
