import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN_DEPARTURE = [
  'IF public.has_parent_elsewhere(of_return) AND',
  'IF public.is_parent_in_doubt(of_return) OR public.has_parent_elsewhere(of_return) AND',
] as const;
/** The others wait (G-14): a young mother would else be through the gate before anybody learns that her child is kept back. */
const OF_THE_OTHERS = ['RETURN coalesce(', 'RETURN NOT public.is_parent_in_doubt(of_return) AND coalesce('] as const;

/** Where a grown brother was all the family a child had, he counted as its parent, and it left without guardian or care arrangement. */
export class OldEnough1770600000200 implements MigrationInterface {
  readonly name = 'OldEnough1770600000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION is_reviewed_as_adult(of_return uuid) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN coalesce((public.current_review(of_return)).safeguards -> 'na' ? 'SG-31', false);
END $$;

-- The child is said to be with a parent, none is named, and no adult of its family is of an age to be taken for one. Birth dates are sealed, so
-- bands decide: under 30, somebody was 17 at most when a child of 12 was born. A child whose band does not say that it is younger counts as 12.
CREATE FUNCTION is_parent_in_doubt(of_return uuid) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.has_parent_elsewhere(of_return) THEN RETURN false; END IF;
  RETURN public.named_parent(of_return) IS NULL AND NOT EXISTS (
    SELECT FROM public.planned_return p JOIN public.return_revision child USING (return_id, revision)
      JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id <> p.return_id
      JOIN public.return_revision v ON v.return_id = other.return_id AND v.revision = other.revision
     WHERE p.return_id = of_return AND NOT public.is_replaced_file(other.return_id)
       AND public.is_reviewed_as_adult(other.return_id)
       AND (v.facts ->> 'ageBand' IN ('30-59', '60-plus') OR v.facts ->> 'ageBand' IN ('18-20', '21-29') AND child.facts ->> 'ageBand' = '0-11'));
END $$;
REVOKE ALL ON FUNCTION is_parent_in_doubt, is_reviewed_as_adult FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_parent_in_doubt, is_reviewed_as_adult TO intake_acts;
${inFunction('journey_obstacles', ...OWN_DEPARTURE)}
${inFunction('may_board', ...OF_THE_OTHERS)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('may_board', OF_THE_OTHERS[1], OF_THE_OTHERS[0])}
${inFunction('journey_obstacles', OWN_DEPARTURE[1], OWN_DEPARTURE[0])}
DROP FUNCTION is_parent_in_doubt, is_reviewed_as_adult;`);
  }
}
