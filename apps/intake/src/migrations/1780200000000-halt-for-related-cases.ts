import type { MigrationInterface, QueryRunner } from 'typeorm';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** With `of_only`, no other return is halted or locked: a signature holds its own lock already, and two of them would deadlock. */
const ONLY_ONE: Readonly<Record<string, Change[]>> = {
  hold_for_danger: [
    ['of_act uuid DEFAULT NULL::uuid)', 'of_act uuid DEFAULT NULL::uuid, of_only uuid DEFAULT NULL::uuid)'],
    [
      'PERFORM FROM public.planned_return p',
      `concerned := ARRAY(SELECT id FROM unnest(concerned) id WHERE id = coalesce(of_only, id));
  PERFORM FROM public.planned_return p`,
    ],
  ],
  hold_for_whereabouts: [
    ['(of_return uuid)', '(of_return uuid, of_only uuid DEFAULT NULL::uuid)'],
    ['(of_return, e.version)', '(of_return, e.version, NULL, of_only)'],
    ['NULL, s.act_id)', 'NULL, s.act_id, of_only)'],
    ['NULL, c.act_id)', 'NULL, c.act_id, of_only)'],
    ['gone.act_id)', 'gone.act_id, of_only)'],
  ],
};

const GRANT = 'GRANT EXECUTE ON FUNCTION hold_for_danger, hold_for_whereabouts TO intake_projections;';

const HOLD = `
-- Halts whom the last danger, or the whereabouts, of the cases that are related to this return concern; answers whom.
CREATE FUNCTION hold_for_related(of_return uuid, of_only uuid DEFAULT NULL) RETURNS SETOF uuid
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  related CONSTANT uuid[] := ARRAY(SELECT public.related_cases(of_return));
  other uuid;
BEGIN
  FOR other IN SELECT p.return_id FROM public.planned_return p WHERE p.case_ref = ANY (related) LOOP
    RETURN QUERY SELECT public.hold_for_danger(other, max(e.version), NULL, of_only) FROM public.arrival_event e
      WHERE e.return_id = other AND public.tells_of_danger(e.kind, e.detail) HAVING count(*) > 0;
    RETURN QUERY SELECT public.hold_for_whereabouts(other, of_only);
  END LOOP;
END $$;

CREATE FUNCTION hold_with_family() RETURNS trigger
  LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.hold_for_related(NEW.return_id, CASE WHEN TG_WHEN = 'BEFORE' THEN NEW.return_id END);
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION hold_for_related, hold_with_family FROM PUBLIC;
GRANT EXECUTE ON FUNCTION hold_for_related, live_departure, is_retracted TO intake_projections;
GRANT EXECUTE ON FUNCTION hold_for_whereabouts TO intake_worker;

-- By their names after the lock, and before the guard, which finds the halt and refuses.
CREATE TRIGGER decision_a_holds_with_family BEFORE INSERT ON decision FOR EACH ROW
  WHEN (NEW.outcome = 'approve') EXECUTE FUNCTION hold_with_family();
CREATE TRIGGER approval_a_holds_with_family BEFORE INSERT ON approval FOR EACH ROW
  WHEN (NEW.kind <> 'carried') EXECUTE FUNCTION hold_with_family();
CREATE TRIGGER departure_a_holds_with_family BEFORE INSERT ON departure FOR EACH ROW
  WHEN (NOT NEW.outside) EXECUTE FUNCTION hold_with_family();
-- A tie writes both rows, also that of who was of the family before: each looks at the other.
CREATE TRIGGER planned_return_holds_with_family AFTER UPDATE OF party_id ON planned_return FOR EACH ROW
  WHEN (NEW.party_id IS NOT NULL) EXECUTE FUNCTION hold_with_family();`;

/** Who joined a family after one of it had come to harm, or while nobody heard of her, was halted by the service alone, and late. */
export class HaltForRelatedCases1780200000000 implements MigrationInterface {
  readonly name = 'HaltForRelatedCases1780200000000';

  async up(db: QueryRunner): Promise<void> {
    for (const [name, changes] of Object.entries(ONLY_ONE)) await db.query(reshaped(name, changes));
    await db.query(GRANT + HOLD);
    await db.query(`SELECT hold_for_related(return_id, return_id) FROM planned_return WHERE state = 'approved'`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION hold_with_family, hold_for_related CASCADE');
    for (const [name, changes] of Object.entries(ONLY_ONE)) await db.query(reshaped(name, undone(changes)));
    await db.query(`${GRANT} REVOKE EXECUTE ON FUNCTION live_departure, is_retracted FROM intake_projections`);
  }
}
