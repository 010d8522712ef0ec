import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const SERVICES = "IF before.required_services <> NEW.required_services THEN obstacles := obstacles || 'services-changed'::text; END IF;";
const REFUSED = `${SERVICES}
      IF public.is_refused_since(NEW.return_id, before.decision_revision, before.attempt) THEN obstacles := obstacles || 'refused-since-decision'::text; END IF;`;

/**
 * An addition opens a refused case again. The approval from before the refusal was then only suspended, and one person re-confirmed it:
 * without a new decision, the second signature or the days to object.
 */
export class RefusedSince1769300005000 implements MigrationInterface {
  readonly name = 'RefusedSince1769300005000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Whether somebody refused the return after the last signature of this decision, and nobody took it back.
CREATE FUNCTION is_refused_since(of_return uuid, of_revision int, of_attempt int) RETURNS boolean LANGUAGE plpgsql VOLATILE
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.decision d
                  WHERE d.return_id = of_return AND d.outcome = 'refuse' AND NOT public.is_retracted(of_return, d.act_id)
                    AND d.decided_at > (SELECT max(s.decided_at) FROM public.decision s
                                         WHERE s.return_id = of_return AND s.revision = of_revision AND s.attempt = of_attempt AND s.outcome = 'approve'));
END $$;
REVOKE ALL ON FUNCTION is_refused_since FROM PUBLIC;
${inFunction('refuse_uncleared_approval', SERVICES, REFUSED)}

-- What was re-confirmed that way and nobody has travelled on.
SELECT suspend_approval(a.return_id, a.approval_id, '{refused-since-decision}')
  FROM planned_return p CROSS JOIN LATERAL (SELECT x.* FROM approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) a
 WHERE p.state IN ('approved', 'under-review') AND NOT EXISTS (SELECT FROM approval_suspension s WHERE s.return_id = a.return_id AND s.approval_id = a.approval_id)
   AND is_refused_since(a.return_id, a.decision_revision, a.attempt);`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('refuse_uncleared_approval', REFUSED, SERVICES)}
DROP FUNCTION is_refused_since;`);
  }
}
