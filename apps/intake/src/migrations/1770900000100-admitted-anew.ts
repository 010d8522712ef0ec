import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const SETTINGS = 'SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
const OWN = `LANGUAGE plpgsql SECURITY DEFINER ${SETTINGS}`;
const NOT_LEFT = "('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended')";

const FUNCTIONS = `
-- Where the return led at that revision, or first led afterwards; null: nobody has said.
CREATE FUNCTION place_at(of_return uuid, of_revision int, OUT country text, OUT region text) LANGUAGE plpgsql STABLE ${SETTINGS} AS $$
BEGIN
  SELECT v.destination_country INTO country FROM public.return_revision v
   WHERE v.return_id = of_return AND v.revision >= of_revision AND v.destination_country IS NOT NULL ORDER BY v.revision LIMIT 1;
  SELECT v.destination_region INTO region FROM public.return_revision v
   WHERE v.return_id = of_return AND v.revision >= of_revision AND v.destination_country = country AND v.destination_region IS NOT NULL
   ORDER BY v.revision LIMIT 1;
END $$;

-- Refusals of entry on of_file that no document check on of_return, which may be the same file, has answered for everybody it concerns,
-- and by which country; null: nobody had said. A file can be corrected while she is on the way: every country and every person counts
-- that it named until the journey was first recorded as over, which may be long before the refusal was.
CREATE FUNCTION unanswered_refusals(of_return uuid, of_file uuid) RETURNS TABLE (act_id uuid, country text) ${OWN} AS $$
BEGIN
  RETURN QUERY
  SELECT DISTINCT r.act_id, led.destination_country FROM public.departure_event r
    JOIN public.act a ON a.act_id = r.act_id
    JOIN public.departure d ON d.departure_id = r.departure_id
   CROSS JOIN LATERAL (SELECT min(t.recorded_at) AS at FROM public.departure_event x JOIN public.act t ON t.act_id = x.act_id
                        WHERE x.return_id = of_file AND x.departure_id = r.departure_id AND x.kind <> 'diverted'
                          AND NOT public.is_retracted(of_file, x.act_id)) ended
    JOIN public.planned_return p ON p.return_id = of_return
    JOIN public.planned_return o ON o.return_id = of_file
    LEFT JOIN public.return_revision v ON v.return_id = of_return AND v.revision = p.revision
    LEFT JOIN public.return_revision led ON led.return_id = of_file
     AND (led.revision = d.revision OR led.revision > d.revision AND led.recorded_at < ended.at)
    LEFT JOIN public.person n ON n.return_id = of_return AND n.left_at IS NULL
   WHERE r.return_id = of_file AND r.kind = 'entry-refused' AND NOT public.is_retracted(of_file, r.act_id)
     -- Being asked for the check tells that she was refused and by whom: only an authority is asked that has the file or recorded it.
     AND p.organisation IN (o.organisation, a.organisation)
     AND (of_file = of_return OR EXISTS (
       SELECT FROM public.person_token x JOIN public.person_token y ON y.token = x.token AND y.return_id = of_file AND y.identifying
         JOIN public.person b ON b.person_ref = y.person_ref AND coalesce(b.left_at > d.departed_at, true)
          -- A later principal may be the same woman under her real name.
          AND (b.added_at <= ended.at OR b.role = 'principal')
        WHERE x.return_id = of_return AND x.person_ref = n.person_ref AND x.identifying))
     AND NOT EXISTS (
     SELECT FROM public.evidence e JOIN public.return_revision filed ON filed.return_id = e.return_id AND filed.revision = e.revision
      WHERE e.return_id = of_return AND e.kind = 'EV-28' AND e.outcome = 'favourable' AND e.basis <> 'stated'
        AND filed.recorded_at > greatest(a.recorded_at, r.at)
        AND e.valid_from BETWEEN (r.at AT TIME ZONE 'UTC')::date AND (public.guard_now() AT TIME ZONE 'UTC')::date
        AND coalesce(e.valid_until >= v.window_latest, true) AND coalesce(n.person_ref = ANY (public.persons_concerned(e)), true)
        -- One that was made for another country would let the disproved one count again once the return moves back.
        AND (led.destination_country IS NULL OR (public.place_at(of_return, e.revision)).country = led.destination_country)
        AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id));
END $$;

-- Whether such a refusal, on any file of those who travel, is by the country to which the return leads now, or may be.
CREATE FUNCTION is_admission_disproved(of_return uuid) RETURNS boolean ${OWN} AS $$
BEGIN
  -- Asked whenever a case is read, and hardly any has a refusal.
  IF NOT EXISTS (SELECT FROM public.departure_event x WHERE x.return_id = of_return AND x.kind = 'entry-refused')
     AND NOT EXISTS (SELECT FROM public.earlier_file x WHERE x.return_id = of_return)
     AND NOT EXISTS (SELECT FROM public.earlier_file x WHERE x.earlier_id = of_return) THEN
    RETURN false;
  END IF;
  RETURN EXISTS (SELECT FROM (SELECT of_return UNION SELECT x.earlier_id FROM public.earlier_file x WHERE x.return_id = of_return
                              UNION SELECT x.return_id FROM public.earlier_file x WHERE x.earlier_id = of_return) f (file_id)
                  CROSS JOIN LATERAL public.unanswered_refusals(of_return, f.file_id) r,
                        public.planned_return p JOIN public.return_revision v USING (return_id, revision)
                  WHERE p.return_id = of_return AND coalesce(r.country = v.destination_country, true));
END $$;

-- A refusal that is answered on its own file halts no other, so nothing else tells that one when they are linked or one is handed over.
CREATE FUNCTION follow_refusals(ids uuid[]) RETURNS void LANGUAGE plpgsql ${SETTINGS} AS $$
DECLARE
  files uuid[] := ARRAY(
    SELECT CASE r.return_id WHEN f.return_id THEN f.earlier_id ELSE f.return_id END FROM public.earlier_file f
      JOIN public.departure_event r ON r.return_id IN (f.return_id, f.earlier_id) AND r.kind = 'entry-refused'
     WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids));
BEGIN
  IF files = '{}' THEN RETURN; END IF;
  files := ARRAY(SELECT p.return_id FROM public.planned_return p WHERE p.return_id = ANY (files) AND p.state IN ${NOT_LEFT} ORDER BY 1 FOR UPDATE);
  PERFORM public.settle_approvals(ARRAY(SELECT f FROM unnest(files) f WHERE public.is_admission_disproved(f)));
  UPDATE public.planned_return p SET next_change_at = public.guard_now() WHERE p.return_id = ANY (files);
END $$;

CREATE FUNCTION follow_handed_refusals() RETURNS trigger ${OWN} AS $$
BEGIN
  PERFORM public.follow_refusals(ARRAY[NEW.return_id]);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION place_at, unanswered_refusals, is_admission_disproved, follow_refusals, follow_handed_refusals FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_admission_disproved TO intake_acts, intake_projections, intake_worker;`;

const OBJECTED = '  IF EXISTS (SELECT FROM public.objection o WHERE';
const DISPROVED = "  IF public.is_admission_disproved(of_return) THEN obstacles := obstacles || '{G-09,admission-anew}'::text[]; END IF;\n";
const ARRIVALS = "'arrivals', (SELECT";
const IN_STANDING = `'admissionDisproved', public.is_admission_disproved(p.return_id),\n           ${ARRIVALS}`;
const OBJECTIONS = 'UNION SELECT o.act_id FROM public.objection o';
/** A file without an act of its own can be bound by a refusal on another. */
const ANY_ACT = "'retract-evidence') LIMIT 1)";
const ANY_ACT_OR_REFUSAL = `${ANY_ACT} OR public.is_admission_disproved(p.return_id)`;
const HELD = 'RETURN public.hold_linked_files(ids);';
const HELD_AND_FOLLOWED = `DECLARE
    halted CONSTANT int := public.hold_linked_files(ids);
  BEGIN
    PERFORM public.follow_refusals(ids);
    RETURN halted;
  END;`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['clearance', OBJECTED, DISPROVED + OBJECTED],
  ['case_standing', ARRIVALS, IN_STANDING],
  ['supported_standing', ARRIVALS, IN_STANDING],
  ['case_standing', ANY_ACT, ANY_ACT_OR_REFUSAL],
  ['supported_standing', ANY_ACT, ANY_ACT_OR_REFUSAL],
  ['hold_for_earlier_files', HELD, HELD_AND_FOLLOWED],
  ['open_questions', OBJECTIONS, `UNION SELECT r.act_id FROM public.unanswered_refusals(of_return, of_return) r\n    ${OBJECTIONS}`],
] as const;

/** Who was refused entry could be sent again on the very check of identity and admission (EV-28) that the refusal had disproved. */
export class AdmittedAnew1770900000100 implements MigrationInterface {
  readonly name = 'AdmittedAnew1770900000100';

  async up(db: QueryRunner): Promise<void> {
    // First: an intake that still runs holds a case and then writes it, while the trigger would hold the table and then wait for that case.
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;
${FUNCTIONS}
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- Another file of hers may be approved already.
CREATE TRIGGER departure_event_holds_namesakes AFTER INSERT ON departure_event FOR EACH ROW WHEN (NEW.kind = 'entry-refused')
  EXECUTE FUNCTION hold_namesakes();
CREATE TRIGGER planned_return_follows_refusals AFTER UPDATE OF organisation ON planned_return FOR EACH ROW
  WHEN (OLD.organisation <> NEW.organisation) EXECUTE FUNCTION follow_handed_refusals();

-- What was let through before is looked at now.
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(SELECT DISTINCT r.return_id FROM departure_event r WHERE r.kind = 'entry-refused' ORDER BY 1);
BEGIN
  PERFORM settle_approvals(ids);
  PERFORM hold_for_earlier_files(ids);
  UPDATE planned_return p SET next_change_at = guard_now()
   WHERE p.return_id = ANY (ids) AND p.state IN ${NOT_LEFT};
END $$;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP TRIGGER departure_event_holds_namesakes ON departure_event;
DROP TRIGGER planned_return_follows_refusals ON planned_return;
${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION follow_handed_refusals, follow_refusals, is_admission_disproved, unanswered_refusals, place_at;`);
  }
}
