import type { MigrationInterface, QueryRunner } from 'typeorm';

const AS_OWNER = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/** A restored key store brought back the keys of disclosures and health reports for good, while their erasures said "destroyed". */
export class KeysThatCameBack1781100400200 implements MigrationInterface {
  readonly name = 'KeysThatCameBack1781100400200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE erasure ADD is_key_back boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN erasure.is_key_back IS 'The destroyed key is in the key store again. key_destroyed_at stays: without it, what was sealed since would be erased';
GRANT UPDATE (is_key_back) ON erasure TO intake_worker;

-- A confirmation speaks of backups too, and the key is in newer ones now.
CREATE FUNCTION note_keys_back(erasures uuid[]) RETURNS void ${AS_OWNER} AS $$
BEGIN
  UPDATE public.erasure SET is_key_back = true, confirmed_by = NULL, confirmed_at = NULL
   WHERE erasure_id = ANY (erasures) AND part IN ('disclosures', 'reports') AND NOT is_key_back;
END $$;

-- True: nothing is sealed with the key of this part, nor will be while the transaction lasts. It waits for nobody.
CREATE FUNCTION lock_unused_key(of_return uuid, of_part text) RETURNS boolean ${AS_OWNER} AS $$
BEGIN
  PERFORM FROM public.planned_return p WHERE p.return_id = of_return FOR UPDATE SKIP LOCKED;
  IF NOT FOUND OR NOT pg_try_advisory_xact_lock(hashtext('sealing'), hashtext(of_return::text)) THEN RETURN false; END IF;
  IF of_part = 'disclosures' THEN RETURN NOT EXISTS (SELECT FROM public.return_disclosure d WHERE d.return_id = of_return); END IF;
  RETURN NOT EXISTS (SELECT FROM public.evidence_file_key k WHERE k.return_id = of_return AND k.is_apart)
     AND NOT EXISTS (SELECT FROM public.document_call c WHERE c.return_id = of_return AND c.is_apart AND c.sealed IS NOT NULL);
END $$;
REVOKE ALL ON FUNCTION note_keys_back, lock_unused_key FROM PUBLIC;
GRANT EXECUTE ON FUNCTION note_keys_back, lock_unused_key TO intake_worker;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION note_keys_back, lock_unused_key; ALTER TABLE erasure DROP is_key_back;');
  }
}
