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
-- The last word of this person and of those whom she may have been on this return, where it is a no of one of those.
CREATE FUNCTION no_of_former_entry(of_person uuid, of_code text) RETURNS TABLE (said_at timestamptz, said_in uuid)
  LANGUAGE plpgsql STABLE ROWS 1 ${PLANNED} AS $$
BEGIN
  RETURN QUERY SELECT newest.at, newest.act_id FROM (
    SELECT k.* FROM public.person n JOIN public.person entry USING (return_id)
      JOIN public.consent k ON k.return_id = n.return_id AND k.person_ref = entry.person_ref AND k.code = of_code
      JOIN public.act t ON t.act_id = k.act_id
     WHERE n.person_ref = of_person AND (entry.person_ref = of_person OR entry.added_at < n.added_at AND t.recorded_at <= entry.left_at
             AND (entry.role = 'principal' AND n.role = 'principal' OR public.entered_again(entry.person_ref) = of_person))
     ORDER BY k.at DESC, k.given, k.person_ref = of_person DESC LIMIT 1) newest
   WHERE NOT newest.given AND newest.person_ref <> of_person;
END $$;

CREATE FUNCTION is_refused_formerly(of_person uuid, of_code text) RETURNS boolean LANGUAGE plpgsql STABLE SECURITY DEFINER ${PLANNED} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.no_of_former_entry(of_person, of_code));
END $$;
REVOKE ALL ON FUNCTION no_of_former_entry, is_refused_formerly FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_refused_formerly TO intake_acts;
${changed('refuse_yes_after_no', TRIGGER)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${changed('refuse_yes_after_no', undone(TRIGGER))}
DROP FUNCTION is_refused_formerly, no_of_former_entry;`);
  }
}
