import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

function norHere(personAndCode: string): Change[] {
  const before = `NOT public.is_refused_elsewhere(of_return, ${personAndCode})`;
  return [[before, `${before} AND public.no_since_yes_at(${personAndCode}) IS NULL`]];
}

const CHANGES = Object.entries({
  consent_stands: norHere('of_person, of_code'),
  handed_file: norHere("principal, 'CN-02'"),
  partner_may_know: norHere("n.person_ref, 'CN-02'"),
});

/** A no to sharing that was entered as a fact left her earlier yes standing: whoever changed the fact again opened all that hung on it. */
export class NoSinceHerYes1781400710000 implements MigrationInterface {
  readonly name = 'NoSinceHerYes1781400710000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- When her last yes on this file was taken back, as a consent or as a fact. NULL: it was not, or she gave none.
CREATE FUNCTION no_since_yes_at(of_person uuid, of_code text) RETURNS timestamptz
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT max(said.at) FROM public.noes_to_sharing(of_person, of_code) said
           WHERE said.at >= (SELECT max(k.at) FROM public.consent k WHERE k.person_ref = of_person AND k.code = of_code AND k.given));
END $$;
REVOKE ALL ON FUNCTION no_since_yes_at FROM PUBLIC;
GRANT EXECUTE ON FUNCTION no_since_yes_at TO intake_acts;`);
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
    await db.query('DROP FUNCTION no_since_yes_at');
  }
}
