import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ARRIVED = "a.kind = 'confirmed')";
const ARRIVED_BY_IT = "a.kind = 'confirmed' AND a.at >= (public.live_departure(r.return_id)).departed_at)";

/**
 * Outside its authority a journey is seen only in the versions that served the case: a partner was told of a flight that the person had been
 * taken off. And health reports were erased half a year after an arrival whose departure had been taken back.
 */
export class JourneysThatCount1769900000400 implements MigrationInterface {
  readonly name = 'JourneysThatCount1769900000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION newest_version(of_journey uuid) RETURNS int LANGUAGE plpgsql STABLE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT max(j.version) FROM public.journey j WHERE j.journey_id = of_journey);
END $$;
REVOKE ALL ON FUNCTION newest_version FROM PUBLIC;
GRANT EXECUTE ON FUNCTION newest_version TO intake_acts;
${inFunction('plan_report_erasures', ARRIVED, ARRIVED_BY_IT)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('plan_report_erasures', ARRIVED_BY_IT, ARRIVED)} DROP FUNCTION newest_version;`);
  }
}
