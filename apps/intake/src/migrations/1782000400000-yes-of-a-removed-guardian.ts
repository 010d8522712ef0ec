import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const OF_A_CHILD = '  SELECT (public.live_departure(n.return_id)).departed_at INTO left_at';

/** Before her age is looked at: his yes does not come back when she is an adult. Abroad the partner must still find her. */
const CHANGES: Change[] = [
  [
    OF_A_CHILD,
    `  IF (SELECT CASE WHEN y.whose = 'guardian' AND public.is_guardian_removed_since(of_person, y.at)
               THEN of_code <> 'CN-02' OR (public.live_departure(y.return_id)).departed_at IS NULL END
        FROM (SELECT k.return_id, k.at, t.whose FROM public.consent k JOIN public.act t USING (act_id)
               WHERE k.person_ref = of_person AND k.code = of_code AND k.given ORDER BY k.at DESC, t.whose <> 'guardian' LIMIT 1) y)
  THEN RETURN true; END IF;
${OF_A_CHILD}`,
  ],
];

/** A guardian's papers fell with his appointment (ADR 0011), while his yes went on naming her to partner and State. */
export class YesOfARemovedGuardian1782000400000 implements MigrationInterface {
  readonly name = 'YesOfARemovedGuardian1782000400000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- A removal bears a day and no hour: what is said on that day, once it is on file, is the successor's.
CREATE FUNCTION is_guardian_removed_since(of_person uuid, said_at timestamptz) RETURNS boolean
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  said_on CONSTANT date := (said_at AT TIME ZONE 'UTC')::date;
BEGIN
  RETURN EXISTS (
    SELECT FROM public.person n JOIN public.evidence e USING (return_id)
      JOIN public.return_revision filed ON filed.return_id = e.return_id AND filed.revision = e.revision
     WHERE n.person_ref = of_person AND n.role = 'principal' AND e.kind = 'EV-19' AND e.outcome = 'adverse'
       AND coalesce(of_person = ANY (public.persons_concerned(e)), true)
       AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)
     -- One that is sent again is the same removal.
     GROUP BY e.valid_from, e.issuer_role HAVING (said_on, said_at) <= (e.valid_from, min(filed.recorded_at)));
END $$;
REVOKE ALL ON FUNCTION is_guardian_removed_since FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_guardian_removed_since TO intake_acts;`);
    await db.query(changed('awaits_guardian', CHANGES));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('awaits_guardian', undone(CHANGES)));
    await db.query('DROP FUNCTION is_guardian_removed_since');
  }
}
