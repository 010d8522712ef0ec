import type { MigrationInterface, QueryRunner } from 'typeorm';

const PLPGSQL = 'LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/** On an empty or foreign key store intake took another secret for its blind index: who was registered anew matched no earlier file. */
export class KnowTheKeyStore1780900000100 implements MigrationInterface {
  readonly name = 'KnowTheKeyStore1780900000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE key_store (mark text, given_up_at timestamptz, only_row boolean CONSTRAINT key_store_once PRIMARY KEY DEFAULT true CHECK (only_row));
COMMENT ON COLUMN key_store.mark IS 'Digest of the secret of the key store that belongs to these rows; null until intake has started';
ALTER TABLE key_store ENABLE ROW LEVEL SECURITY;
INSERT INTO key_store DEFAULT VALUES;

-- Persons of every age: an older key store lacks the latest, and a newer one those who were erased since.
CREATE FUNCTION known_key_store(OUT mark text, OUT was_given_up boolean, OUT person_refs uuid[]) SECURITY DEFINER ${PLPGSQL} AS $$
BEGIN
  SELECT k.mark, k.given_up_at IS NOT NULL AND (k.mark IS NULL OR NOT EXISTS (SELECT FROM public.person_identity i WHERE i.changed_at > k.given_up_at))
    INTO STRICT mark, was_given_up FROM public.key_store k;
  person_refs := ARRAY(SELECT i.person_ref FROM public.person_identity i WHERE mark IS NULL ORDER BY md5(i.person_ref::text) LIMIT 5000);
END $$;

CREATE FUNCTION note_key_store(given text) RETURNS boolean SECURITY DEFINER ${PLPGSQL} AS $$
BEGIN
  UPDATE public.key_store SET mark = given WHERE mark IS NULL;
  RETURN EXISTS (SELECT FROM public.key_store WHERE mark = given);
END $$;

-- For the owner alone. It counts as a restore, so that every authority is suspended.
CREATE FUNCTION give_up_key_store() RETURNS void ${PLPGSQL} AS $$
BEGIN
  UPDATE public.key_store SET mark = NULL, given_up_at = now();
  DELETE FROM public.database_copy;
END $$;
REVOKE ALL ON FUNCTION known_key_store, note_key_store, give_up_key_store FROM PUBLIC;
GRANT EXECUTE ON FUNCTION known_key_store, note_key_store TO intake_worker;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION known_key_store, note_key_store, give_up_key_store; DROP TABLE key_store;');
  }
}
