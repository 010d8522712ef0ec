import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ANSWER = '  RETURN obstacles;';
const WITHOUT_PARENT = `  IF public.has_parent_elsewhere(of_return) AND NOT EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id <> p.return_id
     WHERE p.return_id = of_return AND (public.current_review(other.return_id)).safeguards -> 'na' ? 'SG-31'
       AND (public.has_boarded(other.return_id, j.journey_id)
         OR other.state = 'approved' AND public.may_board(other.return_id, departed_at)
            AND EXISTS (SELECT FROM public.journey_return r WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = other.return_id))) THEN
    obstacles := obstacles || 'without-parent'::text;
  END IF;
${ANSWER}`;

/**
 * A child "with parent" needs no guardian, no care arrangement and no placement (SG-31, SG-32). Nobody asked whether a parent leaves with it:
 * after the mother's death, or a separation from her, it was cleared to fly alone.
 */
export class WithAParent1770300000300 implements MigrationInterface {
  readonly name = 'WithAParent1770300000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Whether the return is of a child that is said to be with a parent, and no parent or customary carer is on it.
CREATE FUNCTION has_parent_elsewhere(of_return uuid) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.return_revision v JOIN public.planned_return p USING (return_id, revision)
     WHERE v.return_id = of_return AND v.facts ->> 'childSituation' = 'with-parent'
       AND NOT EXISTS (SELECT FROM jsonb_array_elements(v.persons) x (person)
                        WHERE x.person ->> 'role' = 'accompanying' AND x.person ->> 'relation' IN ('parent', 'mother', 'father', 'carer')
                          AND x.person ->> 'ageBand' IN ('18-20', '21-29', '30-59', '60-plus')));
END $$;

-- Whether somebody's departure is recorded on this journey as it leaves now (half a day early at most), and nothing has come up since
-- that may keep them at the gate: a stop, another answer to any fact, the end of the file.
CREATE FUNCTION has_boarded(of_return uuid, of_journey uuid) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  d public.departure := public.live_departure(of_return);
BEGIN
  RETURN EXISTS (SELECT FROM (SELECT * FROM public.journey WHERE journey_id = of_journey ORDER BY version DESC LIMIT 1) j
                   JOIN public.journey_return r USING (journey_id, version)
                  WHERE r.return_id = of_return AND d.journey_id = of_journey AND d.departed_at >= j.departs_at - interval '12 hours')
     AND NOT EXISTS (SELECT FROM public.stop s WHERE s.return_id = of_return AND NOT EXISTS (
                       SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(of_return, e.act_id)))
     AND NOT EXISTS (SELECT FROM public.planned_return p JOIN public.return_revision v USING (return_id, revision)
                       JOIN public.return_revision cleared ON cleared.return_id = p.return_id AND cleared.revision = d.revision
                      WHERE p.return_id = of_return AND v.facts <> cleared.facts)
     AND NOT EXISTS (SELECT FROM public.closing c WHERE c.return_id = of_return AND NOT public.is_retracted(of_return, c.act_id));
END $$;
REVOKE ALL ON FUNCTION has_parent_elsewhere, has_boarded FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_parent_elsewhere, has_boarded TO intake_acts;
${inFunction('journey_obstacles', ANSWER, WITHOUT_PARENT)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('journey_obstacles', WITHOUT_PARENT, ANSWER)}
DROP FUNCTION has_parent_elsewhere, has_boarded;`);
  }
}
