import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTION = `
-- Whether the approval of a decision was suspended at an instant. The end is read from the act, whose clock is that of a telling.
CREATE FUNCTION was_on_hold(of_return uuid, of_revision int, of_attempt int, at timestamptz) RETURNS boolean ${OWN} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.approval a JOIN public.approval_suspension s USING (return_id, approval_id)
                  WHERE a.return_id = of_return AND a.decision_revision = of_revision AND a.attempt = of_attempt AND s.suspended_at < at
                    AND NOT EXISTS (SELECT FROM public.approval b JOIN public.act t USING (return_id, act_id)
                                     WHERE b.return_id = of_return AND b.seq > a.seq AND t.recorded_at <= at));
END $$;
REVOKE ALL ON FUNCTION was_on_hold FROM PUBLIC;
GRANT EXECUTE ON FUNCTION was_on_hold TO intake_acts;`;

const SINCE_SIGNED = 'AND n.told_at >= signed';
const NOT_ON_HOLD = `${SINCE_SIGNED} AND NOT public.was_on_hold(of_return, n.decision_revision, n.attempt, n.told_at)`;

/**
 * The letter of a suspended approval gives no reasons and says that there is no time limit to object. Handing it over started T-08, so
 * somebody could leave on the day of the re-confirmation.
 */
export class ToldOnHold1775000000201 implements MigrationInterface {
  readonly name = 'ToldOnHold1775000000201';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${FUNCTION}
${inFunction('objection_window_end', SINCE_SIGNED, NOT_ON_HOLD)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('objection_window_end', NOT_ON_HOLD, SINCE_SIGNED)}
DROP FUNCTION was_on_hold;`);
  }
}
