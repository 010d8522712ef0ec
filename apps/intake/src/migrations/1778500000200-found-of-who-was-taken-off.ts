import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTIONS = `
-- The acts of looks at fitness or at the courts that failed for somebody who was taken off since, and that no paper about her has answered.
CREATE FUNCTION looks_at_taken_off(of_return uuid) RETURNS uuid[] ${OWN} AS $$
BEGIN
  RETURN ARRAY(
    SELECT c.act_id FROM public.recheck c JOIN (VALUES ('fitness', 'EV-17'), ('litigation', 'EV-10')) k (kind, paper) ON k.kind = c.kind
      JOIN public.person n ON n.return_id = of_return AND n.left_at IS NOT NULL AND coalesce(n.person_ref = c.person_ref, n.left_at >= c.checked_at)
     WHERE c.return_id = of_return AND c.outcome = 'fails' AND NOT public.is_retracted(of_return, c.act_id)
       AND NOT k.paper = ANY (public.answers_since(of_return, c.checked_at, n.person_ref)));
END $$;

-- That the others have left answers nothing of what was found about somebody who did not leave with them.
CREATE FUNCTION is_taken_off_in_question(of_return uuid) RETURNS boolean ${OWN} AS $$
DECLARE
  gone CONSTANT uuid[] := ARRAY(SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NOT NULL);
BEGIN
  IF gone = '{}' THEN RETURN false; END IF;
  RETURN public.open_questions(of_return) && (public.looks_at_taken_off(of_return) || ARRAY(
    SELECT e.act_id FROM public.evidence e WHERE e.return_id = of_return AND e.outcome = 'adverse' AND public.persons_concerned(e) && gone));
END $$;
REVOKE ALL ON FUNCTION looks_at_taken_off, is_taken_off_in_question FROM PUBLIC;`;

const GONE = 'n.person_ref = c.person_ref AND n.left_at IS NOT NULL';
/** As with an adverse paper: whoever comes later in her role may be she, with another birth date; in another role, who is known as her, or anybody once she is erased. */
const FOR_GOOD = `${GONE} AND NOT EXISTS (
             SELECT FROM public.person later WHERE later.return_id = of_return AND later.left_at IS NULL
                AND (later.role = n.role OR later.person_ref = public.entered_again(n.person_ref) OR n.erased_at <= later.added_at)
                AND later.added_at >= c.checked_at AND NOT k.paper = ANY (public.answers_since(of_return, c.checked_at, later.person_ref)))`;
const HARM = 'UNION SELECT unnest(public.harm_reported(of_return))';
const UNHARMED = "public.harm_reported(of_return) = '{}'";

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['looks_awaiting_paper', GONE, FOR_GOOD],
  ['open_questions', HARM, `UNION SELECT unnest(public.looks_at_taken_off(of_return))\n    ${HARM}`],
  ['file_outcome', UNHARMED, `${UNHARMED} AND NOT public.is_taken_off_in_question(of_return)`],
] as const;

/** A companion who was unfit, or held by a court, was taken off; entered again or on a file of her own, she went on the paper from before. */
export class FoundOfWhoWasTakenOff1778500000200 implements MigrationInterface {
  readonly name = 'FoundOfWhoWasTakenOff1778500000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;
${FUNCTIONS}
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- What was let through before is looked at now.
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(SELECT DISTINCT n.return_id FROM person n WHERE n.left_at IS NOT NULL);
  failed CONSTANT uuid[] := ARRAY(
    SELECT p.return_id FROM planned_return p WHERE p.return_id = ANY (ids) AND has_failed_look(p.return_id)
       AND p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended'));
BEGIN
  PERFORM settle_approvals(failed);
  UPDATE planned_return p SET next_change_at = guard_now() WHERE p.return_id = ANY (failed);
  PERFORM hold_for_earlier_files(ARRAY(SELECT i FROM unnest(ids) i WHERE is_taken_off_in_question(i)));
END $$;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION is_taken_off_in_question, looks_at_taken_off;`);
  }
}
