import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OWN = 'LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTIONS = `
-- Refusals of entry that no document check has answered for everybody who travels, and by which country; null: nobody had said.
-- A plan can be corrected while she is on the way: every country counts that it named from the departure to the refusal.
CREATE FUNCTION unanswered_refusals(of_return uuid) RETURNS TABLE (act_id uuid, country text) ${OWN} AS $$
BEGIN
  RETURN QUERY
  SELECT DISTINCT r.act_id, led.destination_country FROM public.departure_event r
    JOIN public.act a ON a.act_id = r.act_id
    JOIN public.departure d ON d.departure_id = r.departure_id
    JOIN public.planned_return p ON p.return_id = of_return
    LEFT JOIN public.return_revision v ON v.return_id = of_return AND v.revision = p.revision
    LEFT JOIN public.return_revision led ON led.return_id = of_return
     AND (led.revision = d.revision OR led.revision > d.revision AND led.recorded_at < a.recorded_at)
    LEFT JOIN public.person n ON n.return_id = of_return AND n.left_at IS NULL
   WHERE r.return_id = of_return AND r.kind = 'entry-refused' AND NOT public.is_retracted(of_return, r.act_id) AND NOT EXISTS (
     SELECT FROM public.evidence e JOIN public.return_revision filed ON filed.return_id = e.return_id AND filed.revision = e.revision
      WHERE e.return_id = of_return AND e.kind = 'EV-28' AND e.outcome = 'favourable' AND e.basis <> 'stated'
        AND filed.recorded_at > greatest(a.recorded_at, r.at)
        AND e.valid_from BETWEEN (r.at AT TIME ZONE 'UTC')::date AND (public.guard_now() AT TIME ZONE 'UTC')::date
        AND coalesce(e.valid_until >= v.window_latest, true) AND coalesce(n.person_ref = ANY (public.persons_concerned(e)), true)
        -- One that was made for another country would let the disproved one count again once the return moves back.
        AND (led.destination_country IS NULL OR filed.destination_country = led.destination_country)
        AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id));
END $$;

-- Whether such a refusal is by the country to which the return leads now, or may be.
CREATE FUNCTION is_admission_disproved(of_return uuid) RETURNS boolean ${OWN} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.unanswered_refusals(of_return) r, public.planned_return p JOIN public.return_revision v USING (return_id, revision)
                  WHERE p.return_id = of_return AND coalesce(r.country = v.destination_country, true));
END $$;
REVOKE ALL ON FUNCTION unanswered_refusals, is_admission_disproved FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_admission_disproved TO intake_acts, intake_projections, intake_worker;`;

const OBJECTED = '  IF EXISTS (SELECT FROM public.objection o WHERE';
const DISPROVED = "  IF public.is_admission_disproved(of_return) THEN obstacles := obstacles || '{G-09,admission-anew}'::text[]; END IF;\n";
const ARRIVALS = "'arrivals', (SELECT";
const IN_STANDING = `'admissionDisproved', public.is_admission_disproved(p.return_id),\n           ${ARRIVALS}`;
const OBJECTIONS = 'UNION SELECT o.act_id FROM public.objection o';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['clearance', OBJECTED, DISPROVED + OBJECTED],
  ['case_standing', ARRIVALS, IN_STANDING],
  ['supported_standing', ARRIVALS, IN_STANDING],
  ['open_questions', OBJECTIONS, `UNION SELECT r.act_id FROM public.unanswered_refusals(of_return) r\n    ${OBJECTIONS}`],
] as const;

/** Who was refused entry could be sent again on the very check of identity and admission (EV-28) that the refusal had disproved. */
export class AdmittedAnew1770900000100 implements MigrationInterface {
  readonly name = 'AdmittedAnew1770900000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${FUNCTIONS}
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- Another file of hers may be approved already.
CREATE TRIGGER departure_event_holds_namesakes AFTER INSERT ON departure_event FOR EACH ROW WHEN (NEW.kind = 'entry-refused')
  EXECUTE FUNCTION hold_namesakes();

-- What was let through before is looked at now.
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(SELECT DISTINCT r.return_id FROM departure_event r WHERE r.kind = 'entry-refused' ORDER BY 1);
BEGIN
  PERFORM settle_approvals(ids);
  PERFORM hold_for_earlier_files(ids);
  UPDATE planned_return p SET next_change_at = guard_now()
   WHERE p.return_id = ANY (ids) AND p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended');
END $$;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP TRIGGER departure_event_holds_namesakes ON departure_event;
${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION is_admission_disproved, unanswered_refusals;`);
  }
}
