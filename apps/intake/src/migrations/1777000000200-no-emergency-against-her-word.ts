import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const LAST_WORD = `(SELECT k.given FROM public.consent k WHERE k.return_id = of_return AND k.person_ref = n.person_ref
    AND k.code = 'CN-02' ORDER BY k.at DESC, k.given LIMIT 1)`;

/** What the handover asked until now, and asks through the new function from now on. */
const PRINCIPAL_AGREES = `EXISTS (SELECT FROM public.person n JOIN public.planned_return p USING (return_id) JOIN public.return_revision v USING (return_id, revision)
                  WHERE n.return_id = of_return AND n.role = 'principal' AND n.left_at IS NULL AND v.facts ->> 'shareWithPartner' = 'yes'
                    AND coalesce(${LAST_WORD}, false))`;
const EACH_AGREES = `n.role = 'principal' OR coalesce(${LAST_WORD},
                                                 coded.value ->> 'ageBand' IN ('0-11', '12-15', '16-17', 'under-18') AND NOT EXISTS (
        SELECT FROM public.person gone JOIN public.consent said USING (return_id, person_ref)
         WHERE gone.return_id = of_return AND gone.left_at IS NOT NULL AND gone.added_at < n.added_at
           AND said.code = 'CN-02' AND NOT public.consent_stands(of_return, gone.person_ref, 'CN-02')))`;

const MAY_KNOW = `
-- CN-02 of one person; of the principal where nobody is named.
CREATE FUNCTION partner_may_know(of_return uuid, of_person uuid) RETURNS boolean LANGUAGE plpgsql STABLE SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ${PRINCIPAL_AGREES} AND (of_person IS NULL OR EXISTS (
    SELECT FROM public.person n JOIN public.planned_return p USING (return_id) JOIN public.return_revision v USING (return_id, revision)
      LEFT JOIN LATERAL (SELECT e.value FROM jsonb_array_elements(v.persons) e WHERE e.value ->> 'personRef' = n.person_ref::text LIMIT 1) coded ON true
     WHERE n.return_id = of_return AND n.person_ref = of_person AND n.left_at IS NULL AND (${EACH_AGREES})));
END $$;
REVOKE ALL ON FUNCTION partner_may_know FROM PUBLIC;
GRANT EXECUTE ON FUNCTION partner_may_know TO intake_acts;`;

const inEmergency = (and: string): string =>
  `ALTER POLICY person_identity_emergency ON person_identity USING (is_open_in_emergency(return_id)${and});`;
const IF_A_PARTNER = ` AND (coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%' OR partner_may_know(return_id, person_ref))`;

const READ = "e.action = 'handover.read' AND e.detail ->> 'outcome' = 'read'";
/** Of an entry `e` of the audit log. Who learnt a name in an emergency is told to delete it like who read the handover. */
export const PARTNER_LEARNT_NAMES = `(${READ} OR e.detail ->> 'purpose' = 'emergency' AND array_to_string(e.roles, ',') LIKE '%partner-%')`;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['is_handed_over', PRINCIPAL_AGREES, 'public.partner_may_know(of_return, NULL)'],
  ['handed_persons', EACH_AGREES, 'public.partner_may_know(of_return, n.person_ref)'],
  ['handed_to', READ, PARTNER_LEARNT_NAMES],
] as const;

/** By calling it an emergency, a partner in the country of origin read name and contact of somebody who had said no to that, or nothing. */
export class NoEmergencyAgainstHerWord1777000000200 implements MigrationInterface {
  readonly name = 'NoEmergencyAgainstHerWord1777000000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(MAY_KNOW + inEmergency(IF_A_PARTNER) + CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inEmergency('')}${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION partner_may_know;`);
  }
}
