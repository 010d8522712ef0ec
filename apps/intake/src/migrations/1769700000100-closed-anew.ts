import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const AS_FIRST_READ = `AND public.retention_hold(p.return_id) IS NULL`;
const UNDER_THE_LOCK = `${AS_FIRST_READ} AND public.is_still_closed_before(p.return_id, closed_before)`;

/**
 * Retention read the last closing as it was when its statement began. A case that was opened and closed anew meanwhile was closed
 * under the lock too, and lost its people a year early. A volatile function reads what was committed since.
 */
export class ClosedAnew1769700000100 implements MigrationInterface {
  readonly name = 'ClosedAnew1769700000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION is_still_closed_before(of_return uuid, closed_before timestamptz) RETURNS boolean LANGUAGE plpgsql VOLATILE COST 10000
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM FROM public.planned_return p WHERE p.return_id = of_return FOR SHARE;
  RETURN (SELECT max(c.recorded_at) FROM public.closing c
           WHERE c.return_id = of_return AND NOT public.is_retracted(c.return_id, c.act_id)) <= closed_before;
END $$;
REVOKE ALL ON FUNCTION is_still_closed_before FROM PUBLIC;
${inFunction('plan_erasures', AS_FIRST_READ, UNDER_THE_LOCK)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('plan_erasures', UNDER_THE_LOCK, AS_FIRST_READ)} DROP FUNCTION is_still_closed_before;`);
  }
}
