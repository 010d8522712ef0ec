import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const SETTINGS = 'LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

const FUNCTIONS = `
-- On which the departure that stands was cleared; none outside clearance.
CREATE FUNCTION cleared_review(of_return uuid) RETURNS risk_review ${SETTINGS} AS $$
DECLARE
  d CONSTANT public.departure := public.live_departure(of_return);
BEGIN
  RETURN (SELECT r FROM public.approval a JOIN public.risk_review r USING (review_id) WHERE a.approval_id = d.approval_id);
END $$;

-- More than that papers of these kinds have ended: one was taken back, or one speaks against.
CREATE FUNCTION is_disputed_since(of_return uuid, of_revision int, kinds text[]) RETURNS boolean ${SETTINGS} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.evidence e LEFT JOIN public.evidence_retraction t USING (return_id, evidence_id)
                  WHERE e.return_id = of_return AND e.kind = ANY (kinds)
                    AND (t.revision > of_revision OR e.revision > of_revision AND e.outcome <> 'favourable'));
END $$;

-- Who left as an adult, cleared or not, stays one when the document check ends; not when something else is said of anybody's age.
CREATE FUNCTION review_of_age(of_return uuid) RETURNS risk_review ${SETTINGS} AS $$
DECLARE
  present CONSTANT public.risk_review := public.current_review(of_return);
  left_at integer;
  former public.risk_review;
BEGIN
  IF present.safeguards -> 'na' ? 'SG-31' THEN RETURN present; END IF;
  left_at := (public.live_departure(of_return)).revision;
  IF left_at IS NULL OR public.is_disputed_since(of_return, left_at, '{EV-21,EV-28}') THEN RETURN present; END IF;
  SELECT r.* INTO former FROM public.risk_review r JOIN public.return_revision was USING (return_id, revision)
    JOIN public.planned_return p ON p.return_id = r.return_id
    JOIN public.return_revision v ON v.return_id = p.return_id AND v.revision = p.revision
   WHERE r.return_id = of_return AND r.revision = left_at AND NOT v.facts @> '{"isChild": "yes"}'
     AND (v.facts ? 'ageBand', v.facts -> 'ageInDoubt', v.facts -> 'dependentChildren')
         IS NOT DISTINCT FROM (was.facts ? 'ageBand', was.facts -> 'ageInDoubt', was.facts -> 'dependentChildren')
   ORDER BY r.version DESC LIMIT 1;
  RETURN CASE WHEN former.safeguards -> 'na' ? 'SG-31' THEN former ELSE present END;
END $$;
REVOKE ALL ON FUNCTION cleared_review, is_disputed_since, review_of_age FROM PUBLIC;
-- All run as the caller, under row security.
GRANT EXECUTE ON FUNCTION cleared_review, is_disputed_since, review_of_age, current_review, live_departure, is_retracted TO intake_acts, intake_projections, intake_worker;`;

const ofAge = (of: string): Change => [`public.current_review(${of})`, `public.review_of_age(${of})`];

const DEPARTED = `'departedAt', extract(`;
const LEFT_ON = `'clearedOn', (SELECT json_build_object('reviewId', k.review_id, 'overallLevel', k.overall_level, 'child', k.child, 'safeguards', k.safeguards,
                   'isConsentDisputed', public.is_disputed_since(p.return_id, k.revision, '{EV-11,EV-12,EV-13}'))
                 FROM public.cleared_review(p.return_id) k WHERE k.review_id IS NOT NULL),
               'ages', (SELECT json_build_object('isAdult', (k.safeguards -> 'na' ? 'SG-31') IS TRUE, 'concernsChild', k.child IS NOT FALSE)
                 FROM public.review_of_age(p.return_id) k),
               ${DEPARTED}`;

const CHANGES = Object.entries<Change[]>({
  case_standing: [[DEPARTED, LEFT_ON]],
  is_reviewed_as_adult: [ofAge('of_return')],
  is_hers_to_decline: [ofAge('of_return')],
  family_elsewhere: [ofAge('o.return_id')],
  untie_family: [ofAge('removed'), ofAge('id')],
});

/** A revision abroad, a new telephone number too, is reviewed as of its day, when the papers on which she left have ended. */
export class AsSheLeft1781300500000 implements MigrationInterface {
  readonly name = 'AsSheLeft1781300500000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(FUNCTIONS);
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
    await db.query(`DROP FUNCTION cleared_review, is_disputed_since, review_of_age;
      REVOKE EXECUTE ON FUNCTION current_review FROM intake_acts, intake_projections, intake_worker;
      REVOKE EXECUTE ON FUNCTION live_departure, is_retracted FROM intake_acts, intake_worker`);
  }
}
