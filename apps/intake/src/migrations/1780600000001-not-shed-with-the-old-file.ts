import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const CREATE = `
-- Who stands by her on this file and not on another, and what an objection had won on it: a plan that is made anew knows of neither.
CREATE FUNCTION left_on_file(of_return uuid) RETURNS SETOF uuid
  LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  own CONSTANT public.planned_return := (SELECT p FROM public.planned_return p WHERE p.return_id = of_return);
  is_ended CONSTANT boolean := own.state IN ('withdrawn', 'closed');
BEGIN
  IF (public.live_departure(of_return)).departure_id IS NOT NULL THEN RETURN; END IF;
  RETURN QUERY
  -- Within one authority: before another they have no mandate.
  SELECT md5(of_return::text || c.role)::uuid FROM public.case_access c
   WHERE c.return_id = of_return AND c.role IN ('representative', 'guardian') AND c.ended_at IS NULL AND EXISTS (
     SELECT FROM public.planned_return p
      WHERE p.return_id = ANY (ARRAY(SELECT f.file_id FROM public.own_files(of_return) f
                                     UNION SELECT f.file_id FROM public.goes_along_on(of_return) f WHERE is_ended))
        AND p.organisation = own.organisation
        AND p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')
        AND NOT EXISTS (SELECT FROM public.case_access t WHERE (t.return_id, t.user_id, t.role) = (p.return_id, c.user_id, c.role)))
  UNION SELECT r.act_id FROM public.objection_resolution r WHERE r.return_id = of_return AND r.outcome = 'answered' AND is_ended;
END $$;
REVOKE ALL ON FUNCTION left_on_file FROM PUBLIC;`;

const after = (text: string, added: string): Change => [text, `${text}${added}`];

const CHANGES = Object.entries<Change[]>({
  open_questions: [
    after('UNION SELECT unnest(public.harm_reported(of_return))', '\n    UNION SELECT public.left_on_file(of_return)'),
    // The last of the grave and major risk factors (RF-07, RF-12, RF-13).
    after(
      'JOIN (VALUES ',
      `('childSituation', 'separated'), ('childSituation', 'unaccompanied'), ('recruitedInReturnRegion', 'yes'), ('familySupport', 'none'), `,
    ),
    after('m.fact NOT IN (', `'childSituation', 'recruitedInReturnRegion', `),
  ],
  was_represented: [
    [
      'c.return_id = of_return',
      `c.return_id = ANY (of_return || ARRAY(
      SELECT s.file_id FROM public.files_here(of_return) s JOIN public.person n ON n.person_ref = s.there
       WHERE n.role = 'principal' AND n.erased_at IS NULL))`,
    ],
  ],
  freers_elsewhere: [
    after(
      `WHERE o.return_id = f.file_id AND o.outcome <> 'upheld'`,
      `
    UNION SELECT a.recorded_by, a.act_id FROM public.recheck c JOIN public.act a ON a.return_id = c.return_id AND a.retracts = c.act_id
     WHERE c.return_id = f.file_id AND c.outcome = 'fails' AND c.kind <> 'papers-and-plan'`,
    ),
  ],
});

/**
 * One officer could be rid of her lawyer, and of what an upheld objection had changed, by withdrawing the return and registering it anew.
 * And whoever had taken back a failed look, and so did not sign, could sign the new file.
 */
export class NotShedWithTheOldFile1780600000001 implements MigrationInterface {
  readonly name = 'NotShedWithTheOldFile1780600000001';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;${CREATE}`);
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
    // What was let through before is looked at now.
    await db.query('SELECT hold_linked_files(ARRAY(SELECT DISTINCT f.return_id FROM earlier_file f ORDER BY 1))');
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
    await db.query('DROP FUNCTION left_on_file');
  }
}
