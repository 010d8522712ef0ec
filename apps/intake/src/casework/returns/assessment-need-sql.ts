import { BEFORE_DEPARTURE, INTERVIEW_KIND, OWN_REQUEST_RULES } from '@safeguard/contracts';
import { FULL_PROCEDURE_KINDS, OFFICERS_FACTS } from '../tasks/short-list.js';

/** Why a case needs an assessor, the most urgent reason first. */
export const ASSESSMENT_NEEDS = ['warning', 'draft', 'missing', 'outdated'] as const;
export type AssessmentNeed = (typeof ASSESSMENT_NEEDS)[number];

const HAS_UNANSWERED_WARNING = `'AL-136' IN (SELECT split_part(unnest(p.attention), '#', 1)) AND EXISTS (
  SELECT FROM stop s WHERE s.return_id = p.return_id AND s.cause = 'warning' AND NOT is_warning_answered(s.return_id, s.stop_id))`;

/** A signature creates a revision, so a part that was saved at that revision or later is unsigned. */
const HAS_DRAFT = `EXISTS (SELECT FROM assessment_draft d WHERE d.return_id = p.return_id AND d.revision >= coalesce(filed.revision, 0))`;

/** No assessment counts until the last travel date: it expires, was made for another place, or predates a new risk. */
const NO_LONGER_COUNTS = `NOT v.evidence_ends ? 'EV-01' OR v.facts ->> 'assessmentStatus' IS DISTINCT FROM 'done'
  OR (v.evidence_ends ->> 'EV-01')::date < greatest(v.window_latest, (guard_now() AT TIME ZONE 'UTC')::date)`;

/** The review also knows of a later crisis or traveller. Missing counselling opens the same safeguard, but is not the assessor's work. */
const FAILS_REVIEW = `v.facts ->> 'disclosureOpportunity' = 'yes' AND (
  SELECT r.safeguards -> 'open' @> '[{"code": "SG-02"}]' FROM risk_review r
   WHERE r.return_id = p.return_id AND r.revision = p.revision ORDER BY r.version DESC LIMIT 1)`;

const CITES_OUTDATED_REPORT = `'AL-118' IN (SELECT split_part(unnest(p.attention), ':', 1))`;

const hasRecord = (kinds: readonly string[], outcomes = 'favourable,adverse'): string => `EXISTS (
  SELECT FROM evidence e WHERE e.return_id = p.return_id AND e.kind = ANY ('{${kinds.join(',')}}') AND e.outcome = ANY ('{${outcomes}}')
     AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id))`;

const CONDITIONS = Object.entries(OWN_REQUEST_RULES.conditions);
const NO_CONDITION_FAILS = CONDITIONS.map(([fact, values]) => `(v.facts ->> '${fact}' = ANY ('{${values.join(',')}}')) IS NOT FALSE`).join(
  ' AND ',
);
const INTERVIEW_FACTS = CONDITIONS.flatMap(([fact]) => (OFFICERS_FACTS.some((own) => own === fact) ? [] : [fact]));

/** The case shows the short task list (`listOf`), on which the interview replaces the assessment. An officer may still invite an assessor. */
const NEEDS_NO_ASSESSOR = `${NO_CONDITION_FAILS}
  AND (v.facts -> 'nationalities' = '[]' OR v.facts -> 'nationalities' ? (v.facts ->> 'destinationCountry')) IS NOT FALSE
  AND CASE WHEN ${hasRecord([INTERVIEW_KIND], 'favourable')} THEN v.facts ?& '{${INTERVIEW_FACTS.join(',')}}'
           ELSE NOT ${hasRecord([INTERVIEW_KIND, ...FULL_PROCEDURE_KINDS])} END
  AND NOT EXISTS (SELECT FROM case_access a WHERE a.return_id = p.return_id AND a.role = 'assessor' AND a.ended_at IS NULL)`;

/** The procedure is looked up last, because that costs more than the rest, and the queue tests every open case. */
const unlessOwnRequest = (need: AssessmentNeed): string => `CASE WHEN is_own_request(p.return_id) THEN NULL ELSE '${need}' END`;

/** SQL for why the return `p` needs an assessor, or null. A finding of real risk needs no renewal. Only assessors see that a draft exists. */
export const ASSESSMENT_NEED = `(
  SELECT CASE WHEN ${HAS_UNANSWERED_WARNING} THEN 'warning'
              WHEN p.state <> ALL ('{${BEFORE_DEPARTURE.join(',')}}'::text[]) THEN NULL
              WHEN ${HAS_DRAFT} THEN 'draft'
              WHEN filed.revision IS NULL THEN CASE WHEN NOT (${NEEDS_NO_ASSESSOR}) THEN ${unlessOwnRequest('missing')} END
              WHEN filed.outcome = 'favourable' AND (${NO_LONGER_COUNTS} OR ${FAILS_REVIEW} OR ${CITES_OUTDATED_REPORT})
                THEN ${unlessOwnRequest('outdated')} END
    FROM return_revision v
         LEFT JOIN LATERAL (SELECT e.revision, e.outcome FROM evidence e
                             WHERE e.return_id = p.return_id AND e.kind = 'EV-01'
                               AND NOT EXISTS (SELECT FROM evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)
                             ORDER BY e.revision DESC, e.outcome LIMIT 1) filed ON true
   WHERE v.return_id = p.return_id AND v.revision = p.revision)`;
