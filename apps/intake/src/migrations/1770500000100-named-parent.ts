import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ANY_ADULT = `NOT EXISTS (
    SELECT FROM public.planned_return p
      JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id <> p.return_id
     WHERE p.return_id = of_return AND (public.current_review(other.return_id)).safeguards -> 'na' ? 'SG-31'
       AND (public.has_boarded(other.return_id, j.journey_id)
         OR other.state = 'approved' AND public.may_board(other.return_id, departed_at)
            AND EXISTS (SELECT FROM public.journey_return r WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = other.return_id)))`;

const WHOEVER_MAY_BE_THE_PARENT = `(
    SELECT bool_or((public.current_review(other.return_id)).safeguards -> 'na' ? 'SG-31')
       AND bool_and((public.has_boarded(other.return_id, j.journey_id)
         OR other.state = 'approved' AND public.may_board(other.return_id, departed_at)
            AND EXISTS (SELECT FROM public.journey_return r WHERE r.journey_id = j.journey_id AND r.version = j.version AND r.return_id = other.return_id)) IS TRUE)
      FROM public.planned_return p
      JOIN public.party f ON f.party_id = p.party_id AND f.kind = 'family'
      JOIN public.planned_return other ON other.party_id = p.party_id AND other.return_id <> p.return_id
     WHERE p.return_id = of_return AND coalesce(other.case_ref = public.named_parent(of_return), NOT public.is_replaced_file(other.return_id))) IS NOT TRUE`;

const ENDS_WITH_THE_PERSON = ['knownThrough,language}', 'knownThrough,language,parentReturn}'] as const;

/** Any adult of the family counted as the parent: a child left with her grown brother, without guardian, when the mother was stopped. */
export class NamedParent1770500000100 implements MigrationInterface {
  readonly name = 'NamedParent1770500000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE family_separation ADD parent_case_ref uuid;

-- The case of the parent with whom the child of this return leaves, as the latest separation that names one has it.
CREATE FUNCTION named_parent(of_return uuid) RETURNS uuid LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT s.parent_case_ref FROM public.family_separation s
           WHERE s.return_id = of_return AND s.parent_case_ref IS NOT NULL AND NOT public.is_retracted(of_return, s.act_id)
           ORDER BY s.decided_at DESC, s.family_separation_id DESC LIMIT 1);
END $$;

-- Closed, while the same person has another file in the family that is not. A child on its mother's passport is not she.
CREATE FUNCTION is_replaced_file(of_return uuid) RETURNS boolean LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.planned_return p JOIN public.planned_return n USING (party_id)
                  WHERE p.return_id = of_return AND p.state = 'closed' AND n.state <> 'closed' AND public.have_one_principal(n.return_id, of_return)
                    AND ((public.current_review(n.return_id)).safeguards -> 'na' ? 'SG-31') = ((public.current_review(of_return)).safeguards -> 'na' ? 'SG-31'));
END $$;
REVOKE ALL ON FUNCTION named_parent, is_replaced_file FROM PUBLIC;
GRANT EXECUTE ON FUNCTION named_parent, is_replaced_file TO intake_acts;
${inFunction('unlink_case', ...ENDS_WITH_THE_PERSON)}
${inFunction('journey_obstacles', ANY_ADULT, WHOEVER_MAY_BE_THE_PARENT)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('journey_obstacles', WHOEVER_MAY_BE_THE_PARENT, ANY_ADULT)}
${inFunction('unlink_case', ENDS_WITH_THE_PERSON[1], ENDS_WITH_THE_PERSON[0])}
DROP FUNCTION named_parent, is_replaced_file;
ALTER TABLE family_separation DROP parent_case_ref;`);
  }
}
