import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const CHANGED = `CASE n.name
    WHEN 'travelWindow' THEN (a.window_earliest, a.window_latest) IS DISTINCT FROM (b.window_earliest, b.window_latest)
    WHEN 'persons' THEN a.persons <> b.persons
    WHEN 'excludedPlaces' THEN NOT (a.excluded_places @> b.excluded_places AND a.excluded_places <@ b.excluded_places)
    WHEN 'addedServices' THEN NOT (a.added_services @> b.added_services AND a.added_services <@ b.added_services)
    ELSE a.facts -> n.name IS DISTINCT FROM b.facts -> n.name END`;

const LATEST = `SELECT r.outcome INTO earlier FROM public.objection_resolution r
   WHERE r.objection_id = NEW.objection_id AND NOT public.is_retracted(r.return_id, r.act_id)
   ORDER BY r.resolved_at DESC, r.objection_resolution_id DESC LIMIT 1;`;

/** Where the last word on an objection is read: function, how it was read, how it is read now. */
const READ = [
  ['has_answer', CHANGED, 'public.is_changed(a, b, n.name)'],
  ['objection_stands', "resolution.outcome IN ('dismissed', 'answered')", "public.outcome_of(o.objection_id) IN ('dismissed', 'answered')"],
  ['refuse_unearned_answer', LATEST, 'earlier := public.outcome_of(NEW.objection_id);'],
  ['case_standing', "'resolution', e.outcome,", "'resolution', outcome_of(x.objection_id),"],
  ['supported_standing', "'resolution', e.outcome,", "'resolution', outcome_of(x.objection_id),"],
] as const;

/**
 * An objection that was found right is answered only while its answer is there. A region was changed, the objection called answered and the
 * region changed back; or the paper that answered it was taken back: nobody was held up by the objection any more.
 */
export class AnswersThatStay1769300005200 implements MigrationInterface {
  readonly name = 'AnswersThatStay1769300005200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Whether a fact, or a part of the record, has another value in one revision than in the other.
CREATE FUNCTION is_changed(a return_revision, b return_revision, named text) RETURNS boolean LANGUAGE plpgsql IMMUTABLE
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ${CHANGED.replaceAll('n.name', 'named')};
END $$;

-- The last word on an objection. Once a paper that answered it is taken back, or something it is about is again what it was, it is found right as before.
CREATE FUNCTION outcome_of(of_objection uuid) RETURNS text LANGUAGE plpgsql VOLATILE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  latest public.objection_resolution;
  upheld public.objection_resolution;
  a public.return_revision;
  b public.return_revision;
  c public.return_revision;
BEGIN
  SELECT r.* INTO latest FROM public.objection_resolution r
   WHERE r.objection_id = of_objection AND NOT public.is_retracted(r.return_id, r.act_id)
   ORDER BY r.resolved_at DESC, r.objection_resolution_id DESC LIMIT 1;
  IF latest.outcome IS DISTINCT FROM 'answered' THEN RETURN latest.outcome; END IF;
  SELECT r.* INTO upheld FROM public.objection_resolution r
   WHERE r.objection_id = of_objection AND r.outcome <> 'answered' AND NOT public.is_retracted(r.return_id, r.act_id)
   ORDER BY r.resolved_at DESC, r.objection_resolution_id DESC LIMIT 1;
  IF EXISTS (SELECT FROM public.evidence e JOIN public.evidence_retraction x USING (return_id, evidence_id)
              WHERE e.return_id = latest.return_id AND e.outcome = 'favourable' AND e.revision > upheld.revision AND e.revision <= latest.revision AND x.revision > latest.revision) THEN
    RETURN upheld.outcome;
  END IF;
  SELECT v.* INTO a FROM public.return_revision v WHERE v.return_id = latest.return_id AND v.revision = upheld.revision;
  SELECT v.* INTO b FROM public.return_revision v WHERE v.return_id = latest.return_id AND v.revision = latest.revision;
  SELECT v.* INTO c FROM public.return_revision v JOIN public.planned_return p USING (return_id, revision) WHERE v.return_id = latest.return_id;
  IF EXISTS (SELECT FROM unnest(upheld.about) n (name) WHERE public.is_changed(a, b, n.name) AND NOT public.is_changed(a, c, n.name)) THEN
    RETURN upheld.outcome;
  END IF;
  RETURN 'answered';
END $$;
REVOKE ALL ON FUNCTION is_changed, outcome_of FROM PUBLIC;
GRANT EXECUTE ON FUNCTION outcome_of TO intake_acts, intake_projections, intake_worker;
${READ.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- Objections that stand again: approvals that rest on their answer are suspended, and the states are derived anew.
SELECT settle_approvals(ARRAY(SELECT DISTINCT r.return_id FROM objection_resolution r JOIN objection o USING (objection_id)
                               WHERE r.outcome = 'answered' AND objection_stands(o) ORDER BY 1));
UPDATE planned_return p SET next_change_at = guard_now()
 WHERE p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended', 'refused')
   AND EXISTS (SELECT FROM objection_resolution r JOIN objection o USING (objection_id)
                WHERE r.return_id = p.return_id AND r.outcome = 'answered' AND objection_stands(o));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${READ.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION outcome_of, is_changed;`);
  }
}
