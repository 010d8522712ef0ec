import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ANSWER = '  RETURN obstacles;';
const OWN_DEPARTURE = [
  ANSWER,
  `  IF 'G-14' <> ALL (obstacles) AND public.strands_child(of_return, of_return, j, departed_at) THEN
    obstacles := obstacles || 'child-stays'::text;
  END IF;
${ANSWER}`,
] as const;
/** Her other child would else be through the gate while she is kept. */
const WAITS = 'NOT public.waits_for_family(other.return_id, of_return, j, departed_at)';
const OF_THE_PARENT = [WAITS, `${WAITS} AND NOT public.strands_child(other.return_id, of_return, j, departed_at)`] as const;

/** A separation that was meant for a brother freed the mother from her child too: she left, and it was kept back for him, with nobody. */
export class NoChildAtTheGate1770600000600 implements MigrationInterface {
  readonly name = 'NoChildAtTheGate1770600000600';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Of two of a family: the first is said to be with a parent, and names the second, or nobody while the second is an adult.
CREATE FUNCTION may_be_child_of(child uuid, parent uuid) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.has_parent_elsewhere(child) THEN RETURN false; END IF;
  RETURN EXISTS (SELECT FROM public.planned_return c, public.planned_return p
                  WHERE c.return_id = child AND p.return_id = parent AND c.state <> 'closed'
                    AND coalesce(public.named_parent(child) = p.case_ref, public.is_reviewed_as_adult(parent)));
END $$;

CREATE FUNCTION is_cleared_for(other planned_return, j journey, departed_at timestamptz) RETURNS boolean LANGUAGE plpgsql VOLATILE
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (other.state = 'approved' AND public.clearance(other.return_id, public.guard_now()) = '{}' AND public.may_board(other.return_id, departed_at)
          AND public.hour_obstacles(other.return_id, j.journey_id) = '{}'
          AND EXISTS (SELECT FROM public.journey_return r
                       WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = other.return_id)) IS TRUE;
END $$;

-- Whether a child of this return, other than the one who is leaving now, is planned on the journey and could not leave on it.
CREATE FUNCTION strands_child(of_return uuid, leaving uuid, j journey, departed_at timestamptz) RETURNS boolean LANGUAGE plpgsql VOLATILE
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  child public.planned_return;
BEGIN
  FOR child IN SELECT c.* FROM public.planned_return p
                 JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
                 JOIN public.planned_return c ON c.party_id = p.party_id AND c.return_id NOT IN (of_return, leaving)
                 JOIN public.journey_return r ON r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = c.return_id
                WHERE p.return_id = of_return LOOP
    CONTINUE WHEN NOT public.may_be_child_of(child.return_id, of_return) OR (public.live_departure(child.return_id)).departure_id IS NOT NULL;
    IF NOT public.is_cleared_for(child, j, departed_at) OR public.waits_for_family(child.return_id, of_return, j, departed_at)
       -- A child that names nobody leaves with all of its family only.
       OR public.named_parent(child.return_id) IS NULL AND EXISTS (
         SELECT FROM public.planned_return other
          WHERE other.party_id = child.party_id AND other.return_id NOT IN (of_return, child.return_id) AND NOT public.is_replaced_file(other.return_id)
            AND NOT public.has_boarded(other.return_id, j.journey_id) AND NOT public.is_cleared_for(other, j, departed_at)) THEN
      RETURN true;
    END IF;
  END LOOP;
  RETURN false;
END $$;
REVOKE ALL ON FUNCTION may_be_child_of, is_cleared_for, strands_child FROM PUBLIC;
GRANT EXECUTE ON FUNCTION may_be_child_of TO intake_acts;
${inFunction('journey_obstacles', ...OF_THE_PARENT)}
${inFunction('journey_obstacles', ...OWN_DEPARTURE)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('journey_obstacles', OWN_DEPARTURE[1], OWN_DEPARTURE[0])}
${inFunction('journey_obstacles', OF_THE_PARENT[1], OF_THE_PARENT[0])}
DROP FUNCTION strands_child, is_cleared_for, may_be_child_of;`);
  }
}
