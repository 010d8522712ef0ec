import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const ownOrLetIn = (indent: number): Change => [
  `(p.organisation = current_setting('app.organisation', true) OR EXISTS (SELECT FROM public.case_access a
${' '.repeat(indent)}WHERE a.return_id = p.return_id AND a.user_id = current_setting('app.user_id', true) AND a.ended_at IS NULL))`,
  'public.is_own_or_let_in(of_return)',
];
const HERE = [ownOrLetIn(12)];
const ELSEWHERE: Change[] = [ownOrLetIn(13), ['y.return_id <> of_return', '(y.return_id <> of_return OR y.person_ref = of_person)']];

/** When two files turn out to be hers, the no may be on either: `handed_elsewhere` answers for the file that is asked about too. */
export class ToldOnceSheIsKnown1779300000100 implements MigrationInterface {
  readonly name = 'ToldOnceSheIsKnown1779300000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION is_own_or_let_in(of_return uuid) RETURNS boolean
  LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.planned_return p WHERE p.return_id = of_return AND ${ownOrLetIn(4)[0]});
END $$;
REVOKE ALL ON FUNCTION is_own_or_let_in FROM PUBLIC;
${changed('handed_to', HERE)}${changed('handed_elsewhere', ELSEWHERE)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${changed('handed_to', undone(HERE))}${changed('handed_elsewhere', undone(ELSEWHERE))}
DROP FUNCTION is_own_or_let_in;`);
  }
}
