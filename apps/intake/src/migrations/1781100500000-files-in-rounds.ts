import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const LIFTERS = 'UNION SELECT l.signed_by';
const REVIEWERS: readonly Change[] = [
  [
    LIFTERS,
    `UNION SELECT a.recorded_by FROM public.act a WHERE a.return_id = of_return AND a.kind = 'review-earlier-files'\n    ${LIFTERS}`,
  ],
];

/** A hundred files are shown at a time, so more take several reviews. Only the last ends the halt, but each helped the return on. */
export class FilesInRounds1781100500000 implements MigrationInterface {
  readonly name = 'FilesInRounds1781100500000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION has_further_files(of_return uuid, shown uuid[]) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.planned_return p CROSS JOIN public.unnamed_earlier_files(p.return_id) f (file_ref)
                  WHERE p.return_id = of_return AND p.organisation = current_setting('app.organisation', true) AND f.file_ref <> ALL (shown));
END $$;
REVOKE ALL ON FUNCTION has_further_files FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_further_files TO intake_acts;
${changed('other_sides', REVIEWERS)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP FUNCTION has_further_files;${changed('other_sides', undone(REVIEWERS))}`);
  }
}
