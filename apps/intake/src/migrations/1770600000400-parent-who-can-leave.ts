import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const DECIDED = 'WHERE s.return_id = of_return AND';
const SEPARATES = `${DECIDED} s.separates AND`;
const APPROVED = "OR other.state = 'approved' AND";
/** Where none is named all leave with the child, so nobody waits. */
const FREE_TO_LEAVE = `${APPROVED} (public.named_parent(of_return) IS NULL OR NOT public.waits_for_family(other.return_id, of_return, j, departed_at)) AND`;

/** Naming the mother parted the child from everybody, and her from nobody: when a brother was stopped, it left and she was kept back. */
export class ParentWhoCanLeave1770600000400 implements MigrationInterface {
  readonly name = 'ParentWhoCanLeave1770600000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE family_separation ADD separates boolean NOT NULL DEFAULT true,
  ADD CONSTRAINT family_separation_says_something CHECK (separates OR parent_case_ref IS NOT NULL);
COMMENT ON COLUMN family_separation.separates IS 'false: the parent is named, and nobody is parted';

-- Whether G-14 would keep this return from the journey, for anybody but the one who is leaving now.
CREATE FUNCTION waits_for_family(of_return uuid, leaving uuid, j journey, departed_at timestamptz) RETURNS boolean LANGUAGE plpgsql VOLATILE
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return p JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id NOT IN (of_return, leaving)
     WHERE p.return_id = of_return AND NOT public.has_left_family(other.return_id) AND NOT public.is_separated_from(of_return, other.return_id)
       AND (public.live_departure(other.return_id)).departure_id IS NULL
       AND (other.state = 'approved' AND public.clearance(other.return_id, public.guard_now()) = '{}' AND public.may_board(other.return_id, departed_at)
            AND EXISTS (SELECT FROM public.journey_return r
                         WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = other.return_id)) IS NOT TRUE);
END $$;
REVOKE ALL ON FUNCTION waits_for_family FROM PUBLIC;
${inFunction('is_separated_from', DECIDED, SEPARATES)}
${inFunction('journey_obstacles', APPROVED, FREE_TO_LEAVE)}`);
  }

  /** Where a parent was only named this fails: without the column, that would part the family. */
  async down(db: QueryRunner): Promise<void> {
    await db.query(`ALTER TABLE family_separation ADD CONSTRAINT no_parent_was_only_named CHECK (separates);
${inFunction('journey_obstacles', FREE_TO_LEAVE, APPROVED)}
${inFunction('is_separated_from', SEPARATES, DECIDED)}
DROP FUNCTION waits_for_family;
ALTER TABLE family_separation DROP separates;`);
  }
}
