import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ABOARD = 'r.version = j.version AND r.return_id = other.return_id';
const MAY_BOARD = `${ABOARD} AND public.may_board(other.return_id, departed_at)`;

/** A mother left cleared on the day her own time to object ended, while her child's, which is twice as long, still ran (G-14). */
export class NobodyLeftAtTheGate1769900000100 implements MigrationInterface {
  readonly name = 'NobodyLeftAtTheGate1769900000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- What is asked of somebody at the gate besides the approval: G-11, G-12 and the consent.
CREATE FUNCTION may_board(of_return uuid, departed_at timestamptz) RETURNS boolean LANGUAGE plpgsql VOLATILE
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN coalesce(public.objection_window_end(of_return) <= departed_at
    AND public.recheck_obstacles(of_return, departed_at) = '{}' AND public.consent_obstacles(of_return) = '{}', false);
END $$;
REVOKE ALL ON FUNCTION may_board FROM PUBLIC;
${inFunction('journey_obstacles', ABOARD, MAY_BOARD)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('journey_obstacles', MAY_BOARD, ABOARD)} DROP FUNCTION may_board;`);
  }
}
