import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTIONS = `
-- Whether a travel plan or a check of documents came onto the file after an instant.
CREATE FUNCTION is_planned_since(of_return uuid, since timestamptz) RETURNS boolean ${OWN} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.evidence e JOIN public.return_revision filed USING (return_id, revision)
                  WHERE e.return_id = of_return AND e.kind IN ('EV-22', 'EV-28') AND filed.recorded_at > since);
END $$;

-- Looks at fitness or at the courts that failed, of somebody who travels, and that no certificate or record has answered.
CREATE FUNCTION looks_awaiting_paper(of_return uuid) RETURNS uuid[] ${OWN} AS $$
BEGIN
  RETURN ARRAY(
    SELECT c.recheck_id FROM public.recheck c JOIN (VALUES ('fitness', 'EV-17'), ('litigation', 'EV-10')) k (kind, paper) ON k.kind = c.kind
     WHERE c.return_id = of_return AND c.outcome = 'fails' AND NOT public.is_retracted(of_return, c.act_id)
       AND NOT EXISTS (SELECT FROM public.person n WHERE n.person_ref = c.person_ref AND n.left_at IS NOT NULL)
       AND (NOT k.paper = ANY (public.answers_since(of_return, c.checked_at, c.person_ref))
         -- Where it does not say who was unfit, it may be anybody.
         OR c.kind = 'fitness' AND c.person_ref IS NULL AND EXISTS (SELECT FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NULL
              AND NOT k.paper = ANY (public.answers_since(of_return, c.checked_at, n.person_ref)))));
END $$;
REVOKE ALL ON FUNCTION is_planned_since, looks_awaiting_paper FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_planned_since, looks_awaiting_paper TO intake_acts;`;

const SEPARATED = 'AND o.return_id = other AND';
const STAYS_SINCE = `${SEPARATED} NOT EXISTS (
                      SELECT FROM (SELECT d.decided_at AS at, d.act_id FROM public.decision d WHERE d.return_id = other AND d.outcome = 'refuse'
                                   UNION ALL SELECT w.recorded_at, w.act_id FROM public.withdrawal w WHERE w.return_id = other
                                   UNION ALL SELECT c.recorded_at, c.act_id FROM public.closing c WHERE c.return_id = other AND c.reason = 'death') stays
                       WHERE stays.at > s.decided_at AND NOT public.is_retracted(other, stays.act_id)) AND`;

const UNDERSTOOD = 'AND n.understood AND';
const DENIED_SINCE = `${UNDERSTOOD} NOT EXISTS (SELECT FROM public.notified u
         WHERE u.return_id = of_return AND u.decision_revision = n.decision_revision AND u.attempt = n.attempt AND needed = ANY (u.told)
           AND NOT u.understood AND u.told_at >= n.told_at AND NOT public.is_retracted(of_return, u.act_id)) AND`;

const FRESH = "AND c.checked_at >= departed_at - interval '72 hours'";
const FILED_SINCE = `${FRESH}
              AND (k.kind <> 'papers-and-plan' OR NOT public.is_planned_since(of_return, c.checked_at))`;

const ALL_HOLD = "  RETURN '{}';";
const AWAITS_PAPER = `  IF public.looks_awaiting_paper(of_return) <> '{}' THEN RETURN '{G-11}'; END IF;
${ALL_HOLD}`;

const WINDOW = '  IF public.objection_window_end(of_return) > j.departs_at';
const TILL_IT_LEAVES = `  IF j.departs_at > departed_at THEN obstacles := obstacles || public.recheck_obstacles(of_return, j.departs_at); END IF;
${WINDOW}`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['is_separated_from', SEPARATED, STAYS_SINCE],
  ['has_left_family', "'refusal-final', 'withdrawn'", "'refusal-final', 'withdrawn', 'death'"],
  ['objection_window_end', UNDERSTOOD, DENIED_SINCE],
  ['recheck_obstacles', FRESH, FILED_SINCE],
  ['recheck_obstacles', ALL_HOLD, AWAITS_PAPER],
  ['journey_obstacles', WINDOW, TILL_IT_LEAVES],
] as const;

/**
 * What was said for a departure outlasted what was said since: a separation for a week the refusal of the child's return (G-14), a letter the
 * word that she had not understood it (G-12), the last look another travel plan (G-11). And its 72 hours ended at the check-in.
 * After a death in the family the others left without anybody looking again: that takes a decision now, as when somebody stays behind.
 */
export class SaidSince1770300000200 implements MigrationInterface {
  readonly name = 'SaidSince1770300000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(FUNCTIONS + CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION is_planned_since, looks_awaiting_paper;`);
  }
}
