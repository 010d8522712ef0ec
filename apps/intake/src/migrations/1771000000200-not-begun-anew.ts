import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { LOOK_AGAIN } from './1768000001000-consent-taken-back.js';
import { textIn } from './sql-text.js';

const saying = (value: string, facts: readonly string[]) => facts.map((fact) => [fact, value] as const);

/** Dangers, needs and refusals of the person, and what she waits for, beside those that close an absolute bar (domain reference 4.1). */
const DANGERS = [
  ...saying('yes', ['organisedNetwork', 'traffickersAtDestination', 'traffickersCanLocate', 'debtOutstanding', 'threatsReceived']),
  ...saying('yes', ['gaveInformation', 'retrafficked', 'boundByOath', 'familyInvolved', 'honourViolenceRisk', 'partnerViolenceRisk']),
  ...saying('yes', ['ostracismRisk', 'stateless', 'familyInHostCountry', 'soleCarerInHost', 'seriousIllness', 'treatmentOngoing']),
  ...saying('yes', ['mentalHealthCondition', 'selfHarmRisk', 'substanceDependence', 'disability', 'presenceNeeded', 'exposedGroup']),
  ...saying('yes', ['criminalisationRisk', 'compelledOffences', 'coercionSigns', 'documentMarking', 'transitConcern']),
  ...saying('no', ['canDecide', 'stateProtection', 'relocationViable', 'safeHousing', 'networkAtDestination']),
  ...saying('no', ['shareWithPartner', 'shareWithOriginAuthorities']),
  ...['early', 'late', 'recent-birth'].map((value) => ['pregnancy', value] as const),
  ...['available', 'pending'].map((value) => ['residenceOption', value] as const),
  ...['owed', 'investigation', 'trial'].map((value) => ['proceedings', value] as const),
  ['witnessProtection', 'needed'],
  ['remedyStatus', 'claim-pending'],
  ['monitoringChoice', 'declined'],
  ['familySupport', 'hostile'],
  ['familyAssessment', 'negative'],
] as const;
const FACTS = [...new Set(DANGERS.map(([fact]) => fact))];

const VALUES = 'JOIN (VALUES ';
const CHILD = "(m.fact <> 'isChild' OR public.is_adult_elsewhere(of_return))";
const REFUSALS = 'SELECT FROM refusal r\n';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['open_questions', VALUES, `${VALUES}${DANGERS.map((danger) => `(${textIn(danger)}), `).join('')}`],
  ['open_questions', CHILD, `${CHILD}\n AND (m.fact NOT IN (${textIn(FACTS)}) OR public.is_denied_elsewhere(of_return, m.fact, m.value))`],
  [
    'is_consent_missing_within',
    REFUSALS,
    'SELECT FROM (SELECT coalesce(public.entered_again(x.person_ref), x.person_ref) AS person_ref, x.at FROM refusal x) r\n',
  ],
] as const;

const SETTINGS = 'LANGUAGE plpgsql VOLATILE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/**
 * What her counsellor had warned of stayed behind on a withdrawn file, and a new one that denied it was approved without a look. The no of
 * a companion went likewise when she was taken off the return and entered again.
 */
export class NotBegunAnew1771000000200 implements MigrationInterface {
  readonly name = 'NotBegunAnew1771000000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
-- Within one authority: another could find out what is on this file by trying which of its own answers halts it.
CREATE FUNCTION is_denied_elsewhere(of_return uuid, fact text, value text) RETURNS boolean ${SETTINGS} AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.own_files(of_return) f JOIN public.planned_return p ON p.return_id = f.file_id
                   JOIN public.return_revision v USING (return_id, revision)
                  WHERE v.facts ->> fact NOT IN (value, 'unknown') AND p.organisation = (SELECT o.organisation FROM public.planned_return o WHERE o.return_id = of_return));
END $$;

-- As whom somebody who was taken off a return is on it again; null where she is not.
CREATE FUNCTION entered_again(who uuid) RETURNS uuid ${SETTINGS} AS $$
BEGIN
  RETURN (SELECT n.person_ref FROM public.person gone
            JOIN public.person_token x ON x.return_id = gone.return_id AND x.person_ref = gone.person_ref AND x.identifying
            JOIN public.person_token y ON y.return_id = gone.return_id AND y.token = x.token AND y.identifying
            JOIN public.person n ON n.person_ref = y.person_ref AND n.left_at IS NULL
           WHERE gone.person_ref = who AND gone.left_at IS NOT NULL ORDER BY n.added_at DESC, n.person_ref LIMIT 1);
END $$;
REVOKE ALL ON FUNCTION is_denied_elsewhere, entered_again FROM PUBLIC;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- What was let through before is looked at now.
SELECT hold_for_earlier_files(ARRAY(SELECT f.return_id FROM earlier_file f UNION SELECT f.earlier_id FROM earlier_file f ORDER BY 1));
${LOOK_AGAIN}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION is_denied_elsewhere, entered_again;`);
  }
}
