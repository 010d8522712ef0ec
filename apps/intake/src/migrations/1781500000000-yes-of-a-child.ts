import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

function withGuardian(personAndCode: string): Change[] {
  const before = `public.no_since_yes_at(${personAndCode}) IS NULL`;
  return [[before, `${before} AND NOT public.awaits_guardian(${personAndCode})`]];
}

const CHANGES = Object.entries({
  consent_stands: withGuardian('of_person, of_code'),
  handed_file: withGuardian("principal, 'CN-02'"),
  partner_may_know: withGuardian("n.person_ref, 'CN-02'"),
});

/** For a child the guardian agrees (domain reference 10). That was asked when a yes was recorded, and not when she proved to be one. */
export class YesOfAChild1781500000000 implements MigrationInterface {
  readonly name = 'YesOfAChild1781500000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Whether her newest yes to being named has to be a guardian's, and is not. Towards the State that holds abroad too, and while her age
-- is unknown. Else one that she gives abroad counts, and there any that lets the partner find her: a guardian may be out of reach.
CREATE FUNCTION awaits_guardian(of_person uuid, of_code text) RETURNS boolean
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  left_at timestamptz;
BEGIN
  IF of_code NOT IN ('CN-02', 'CN-03', 'CN-04', 'CN-06') THEN RETURN false; END IF;
  SELECT (public.live_departure(n.return_id)).departed_at INTO left_at
    FROM public.person n JOIN public.planned_return p USING (return_id) JOIN public.return_revision v USING (return_id, revision)
   WHERE n.person_ref = of_person AND n.role = 'principal' AND (v.facts ->> 'isChild' = 'yes' OR of_code = 'CN-03' AND NOT v.facts ? 'ageBand');
  IF NOT FOUND OR of_code = 'CN-02' AND left_at IS NOT NULL THEN RETURN false; END IF;
  RETURN (SELECT t.whose <> 'guardian' AND (of_code = 'CN-03' OR k.at < coalesce(left_at, 'infinity'))
            FROM public.consent k JOIN public.act t USING (act_id)
           WHERE k.person_ref = of_person AND k.code = of_code AND k.given ORDER BY k.at DESC, 1 LIMIT 1) IS TRUE;
END $$;
REVOKE ALL ON FUNCTION awaits_guardian FROM PUBLIC;
GRANT EXECUTE ON FUNCTION awaits_guardian TO intake_acts;`);
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
    await db.query('DROP FUNCTION awaits_guardian');
  }
}
