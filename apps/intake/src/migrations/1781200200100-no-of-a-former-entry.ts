import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const PLANNED = 'SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
const HERE = '(SELECT before.at, before.act_id, true WHERE NOT before.given';
const TRIGGER: Change[] = [
  [HERE, `${HERE}\n          UNION ALL SELECT n.*, true FROM public.no_of_former_entry(NEW.person_ref, NEW.code) n`],
];

/** A corrected birth date gives her a new reference, under which any officer could enter the yes that she had taken back. */
export class NoOfAFormerEntry1781200200100 implements MigrationInterface {
  readonly name = 'NoOfAFormerEntry1781200200100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- The noes of those whom this person may have been on this return. A later word of her own or of the same entry answers one; that of
-- another companion does not, who may be a brother.
CREATE FUNCTION no_of_former_entry(of_person uuid, of_code text) RETURNS TABLE (said_at timestamptz, said_in uuid)
  LANGUAGE plpgsql STABLE ROWS 1 ${PLANNED} AS $$
BEGIN
  RETURN QUERY WITH word AS (
    SELECT k.*, entry.role FROM public.person n JOIN public.person entry USING (return_id)
      JOIN public.consent k ON k.return_id = n.return_id AND k.person_ref = entry.person_ref AND k.code = of_code
      JOIN public.act t ON t.act_id = k.act_id
     WHERE n.person_ref = of_person AND (entry.person_ref = of_person OR entry.added_at < n.added_at AND t.recorded_at <= entry.left_at
             AND (entry.role = 'principal' AND n.role = 'principal' OR public.entered_again(entry.person_ref) = of_person)))
  SELECT said.at, said.act_id FROM word said WHERE NOT said.given AND said.person_ref <> of_person AND NOT EXISTS (
    SELECT FROM word later WHERE later.at > said.at
       AND (later.person_ref IN (of_person, said.person_ref) OR later.role = 'principal' AND said.role = 'principal'));
END $$;

CREATE FUNCTION former_no_at(of_person uuid, of_code text) RETURNS timestamptz LANGUAGE plpgsql STABLE SECURITY DEFINER ${PLANNED} AS $$
BEGIN
  RETURN (SELECT max(said_at) FROM public.no_of_former_entry(of_person, of_code));
END $$;
REVOKE ALL ON FUNCTION no_of_former_entry, former_no_at FROM PUBLIC;
GRANT EXECUTE ON FUNCTION former_no_at TO intake_acts;
${changed('refuse_yes_after_no', TRIGGER)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${changed('refuse_yes_after_no', undone(TRIGGER))}
DROP FUNCTION former_no_at, no_of_former_entry;`);
  }
}
