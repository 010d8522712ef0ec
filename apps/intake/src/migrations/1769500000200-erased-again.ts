import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const HINTS = 'DELETE FROM public.fact_hint x WHERE x.return_id = e.return_id;';

/** Function, what it said, what it says now. A report that is filed anew has half a year of its own. */
const CHANGES = [
  ['plan_disclosure_erasures', "e.part = 'disclosures')", "e.part = 'disclosures' AND e.key_destroyed_at IS NULL)"],
  [
    'plan_report_erasures',
    "e.part IN ('reports', 'file'))",
    `(e.part = 'file' OR e.part = 'reports' AND (e.key_destroyed_at IS NULL OR EXISTS (
             SELECT FROM public.evidence_file_key k JOIN public.act f ON f.return_id = k.return_id AND f.payload ->> 'fileId' = k.file_id::text
              WHERE k.return_id = r.return_id AND k.is_report AND f.kind = 'file-document' AND f.recorded_at > arrived_before))))`,
  ],
  // Nobody could answer them any more.
  [
    'erase_sealed_contents',
    HINTS,
    `${HINTS} DELETE FROM public.document_call x WHERE x.return_id = e.return_id AND x.supplied_at IS NULL;`,
  ],
] as const;

const ONCE = 'CREATE UNIQUE INDEX erasure_once ON erasure (return_id, part, coalesce(person_ref, return_id))';

/**
 * What goes before the rest of a file went only once: a disclosure recorded after a closing was taken back outlived the next closing. And
 * whatever was written on an erased case got a key that no erasure was left to destroy.
 */
export class ErasedAgain1769500000200 implements MigrationInterface {
  readonly name = 'ErasedAgain1769500000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
DROP INDEX erasure_once;
${ONCE} WHERE part IN ('file', 'person') OR key_destroyed_at IS NULL;
CREATE INDEX erasure_of_return ON erasure (return_id, part);
${CHANGES.map(([name, before, after]) => inFunction(name, before, after)).join('')}

-- Whatever seals something notes the key here first, whoever writes it.
CREATE FUNCTION refuse_key_of_erased() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF EXISTS (SELECT FROM fresh f JOIN public.erasure e USING (return_id) WHERE e.part = 'file' AND e.contents_erased_at IS NOT NULL) THEN
    RAISE EXCEPTION 'Nothing is sealed on an erased case' USING ERRCODE = 'check_violation', CONSTRAINT = 'case_key_not_erased';
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_key_of_erased FROM PUBLIC;
CREATE TRIGGER case_key_not_erased AFTER INSERT ON case_key REFERENCING NEW TABLE AS fresh FOR EACH STATEMENT EXECUTE FUNCTION refuse_key_of_erased();

-- A file that becomes a health report moves under the key of those.
GRANT UPDATE (sealed, is_apart) ON evidence_file_key TO intake_acts;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
REVOKE UPDATE (sealed, is_apart) ON evidence_file_key FROM intake_acts;
DROP FUNCTION refuse_key_of_erased CASCADE;
${CHANGES.map(([name, before, after]) => inFunction(name, after, before)).join('')}
DELETE FROM erasure e USING erasure later
 WHERE e.part IN ('disclosures', 'reports') AND (later.return_id, later.part) = (e.return_id, e.part) AND later.asked_at > e.asked_at;
DROP INDEX erasure_once, erasure_of_return;
${ONCE};`);
  }
}
