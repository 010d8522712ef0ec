import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ANSWER = '  RETURN obstacles;';
const OWN_DEPARTURE = `  IF NOT obstacles && '{G-14,child-stays}' AND public.leaves_child_unassessed(of_return, of_return, j, departed_at) THEN
    obstacles := obstacles || 'child-left-behind'::text;
  END IF;
${ANSWER}`;
/** Her other child would else be through the gate while she is kept. */
const STRANDS = 'NOT public.strands_child(other.return_id, of_return, j, departed_at)';
const OF_THE_PARENT = `${STRANDS} AND NOT public.leaves_child_unassessed(other.return_id, of_return, j, departed_at)`;

const SETTINGS = 'LANGUAGE plpgsql VOLATILE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/**
 * A mother was reviewed on the word that nobody of hers stays, so SG-27 did not apply. A separation then let her be sent away from her
 * child, and nobody had assessed that (ECHR 8, CRC 9).
 */
export class ChildLeftBehind1770800000100 implements MigrationInterface {
  readonly name = 'ChildLeftBehind1770800000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Whether a child is on this return, or may be, that has not left.
-- A transfer moves the file and not the child; a death is the principal's, and whoever travelled along is still here.
CREATE FUNCTION has_child_here(of_return uuid) RETURNS boolean ${SETTINGS} AS $$
DECLARE
  closed_for CONSTANT text[] := ARRAY(
    SELECT c.reason FROM public.closing c WHERE c.return_id = of_return AND NOT public.is_retracted(of_return, c.act_id));
BEGIN
  IF (public.live_departure(of_return)).departure_id IS NOT NULL OR public.is_replaced_file(of_return) THEN RETURN false; END IF;
  IF public.has_left_family(of_return) AND 'transferred' <> ALL (closed_for) THEN RETURN false; END IF;
  IF 'death' = ANY (closed_for)
     AND NOT EXISTS (SELECT FROM public.person n WHERE n.return_id = of_return AND n.role = 'accompanying' AND n.left_at IS NULL) THEN
    RETURN false;
  END IF;
  RETURN coalesce((public.current_review(of_return)).child, true) OR public.has_parent_elsewhere(of_return);
END $$;

-- Whether somebody travels along who is not known to be a child: it may be a parent, on the return of a child.
CREATE FUNCTION has_adult_along(of_return uuid) RETURNS boolean ${SETTINGS} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.return_revision v JOIN public.planned_return p USING (return_id, revision)
                  CROSS JOIN LATERAL jsonb_array_elements(v.persons) x (person)
                  WHERE v.return_id = of_return AND x.person ->> 'role' = 'accompanying'
                    AND coalesce(x.person ->> 'ageBand', '') NOT IN ('0-11', '12-15', '16-17', 'under-18'));
END $$;

-- Whether an adult is on this return and SG-27 was not applied to it, while a child of the family, other than who is leaving now, stays.
CREATE FUNCTION leaves_child_unassessed(of_return uuid, leaving uuid, j journey, departed_at timestamptz) RETURNS boolean ${SETTINGS} AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id NOT IN (of_return, leaving)
     WHERE p.return_id = of_return AND (public.current_review(of_return)).safeguards -> 'na' ? 'SG-27'
       AND (public.is_reviewed_as_adult(of_return) OR public.has_adult_along(of_return)) AND public.has_child_here(other.return_id)
       AND (NOT public.is_cleared_for(other, j, departed_at) OR public.waits_for_family(other.return_id, of_return, j, departed_at)));
END $$;
REVOKE ALL ON FUNCTION has_child_here, has_adult_along, leaves_child_unassessed FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_child_here, has_adult_along TO intake_acts;
${inFunction('journey_obstacles', STRANDS, OF_THE_PARENT)}
${inFunction('journey_obstacles', ANSWER, OWN_DEPARTURE)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('journey_obstacles', OWN_DEPARTURE, ANSWER)}
${inFunction('journey_obstacles', OF_THE_PARENT, STRANDS)}
DROP FUNCTION leaves_child_unassessed, has_adult_along, has_child_here;`);
  }
}
