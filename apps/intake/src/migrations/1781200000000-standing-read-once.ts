import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const FOR_PARTNERS = `IF current_setting('app.roles', true) LIKE '%partner-%' THEN
    RETURN QUERY SELECT * FROM supported_standing(ids);
    RETURN;
  END IF;`;
const LOCK = 'PERFORM FROM planned_return p WHERE p.return_id = ANY (ids) ORDER BY p.return_id FOR UPDATE;';

/** What the policies of `planned_return` let through: case-standing.queries.spec.ts holds the two together. */
const LOCK_WHAT_IS_SEEN = `ids := ARRAY(SELECT p.return_id FROM planned_return p WHERE p.return_id = ANY (ids) AND CASE
      WHEN pg_has_role(session_user, current_user, 'MEMBER') THEN true
      WHEN NOT pg_has_role(session_user, 'intake_acts', 'MEMBER') THEN coalesce(current_setting('app.organisation', true), '') IN ('', 'system')
      WHEN current_setting('app.roles', true) LIKE '%partner-%' THEN p.submitted_at IS NOT NULL AND is_involved(p.return_id)
      ELSE p.organisation = current_setting('app.organisation', true)
             AND string_to_array(current_setting('app.roles', true), ',') && '{officer,senior-officer,identifier,dpo}'
        OR p.submitted_at IS NOT NULL
             AND (app_has_role('monitor') AND p.organisation <> current_setting('app.organisation', true) OR is_involved(p.return_id))
        OR is_linked(p.return_id) END
    ORDER BY p.return_id FOR UPDATE);`;

const CHANGES: readonly Change[] = [
  [FOR_PARTNERS, '-- Whoever may see a return may know how it stands.'],
  [LOCK, LOCK_WHAT_IS_SEEN],
];

/**
 * The standing reads some forty times from tables of a case, and row security asked for each whether the caller may see that case:
 * setting those questions up took longer than the reading. It is asked once now, and partners need no copy of the function.
 */
export class StandingReadOnce1781200000000 implements MigrationInterface {
  readonly name = 'StandingReadOnce1781200000000';

  async up(runner: QueryRunner): Promise<void> {
    await runner.query(`${changed('case_standing', CHANGES)}
ALTER FUNCTION case_standing SECURITY DEFINER;
DROP FUNCTION supported_standing;`);
  }

  async down(runner: QueryRunner): Promise<void> {
    await runner.query(`${changed('case_standing', undone(CHANGES))}
DO $copy$
BEGIN
  EXECUTE replace(replace(pg_get_functiondef('case_standing'::regproc), 'case_standing', 'supported_standing'),
    $text$${FOR_PARTNERS}$text$, 'ids := ARRAY(SELECT i FROM unnest(ids) i WHERE is_involved(i));');
END $copy$;
REVOKE ALL ON FUNCTION supported_standing FROM PUBLIC;
GRANT EXECUTE ON FUNCTION supported_standing TO intake_acts;
ALTER FUNCTION case_standing SECURITY INVOKER;`);
  }
}
