import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const LOOKS = '  -- Whether the last of these looks holds';
const IN_TIME = `  IF public.objection_window_end(of_return) > j.departs_at THEN obstacles := obstacles || 'G-12'::text; END IF;\n${LOOKS}`;

/**
 * Who had turned 18 in the process was an adult on a new file the next day. And a flight that left before the time to object was over
 * counted as cleared when it was recorded after midnight.
 */
export class TimeNotShed1770100000300 implements MigrationInterface {
  readonly name = 'TimeNotShed1770100000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- When a return of one of these persons was first registered, on whichever file, also one on which they travelled along.
CREATE FUNCTION process_started_at(of_return uuid) RETURNS timestamptz LANGUAGE plpgsql VOLATILE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT min(p.submitted_at) FROM public.planned_return p WHERE p.return_id = ANY (of_return || ARRAY(
    SELECT f.file_id
      FROM (SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = of_return
            UNION SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = of_return) f (file_id)
      JOIN public.person_token y ON y.return_id = f.file_id AND y.identifying
      JOIN public.person_token x ON x.return_id = of_return AND x.token = y.token AND x.identifying)));
END $$;
REVOKE ALL ON FUNCTION process_started_at FROM PUBLIC;
GRANT EXECUTE ON FUNCTION process_started_at TO intake_acts;
${inFunction('journey_obstacles', LOOKS, IN_TIME)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('journey_obstacles', IN_TIME, LOOKS)} DROP FUNCTION process_started_at;`);
  }
}
