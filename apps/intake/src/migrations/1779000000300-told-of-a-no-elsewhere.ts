import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { PARTNER_LEARNT_NAMES } from './1777000000200-no-emergency-against-her-word.js';

const RECORDED = 'JOIN public.consent said ON said.person_ref = y.person_ref AND said.code = of_code AND NOT said.given';
const FACT = "CASE of_code WHEN 'CN-02' THEN 'shareWithPartner' WHEN 'CN-03' THEN 'shareWithOriginAuthorities' END";
/** The fact counts as said by the acts with which it became no, or she came onto a file where it was. */
const OR_STATED = `CROSS JOIN LATERAL (
        SELECT k.at FROM public.consent k WHERE k.person_ref = y.person_ref AND k.code = of_code AND NOT k.given
        UNION ALL
        SELECT a.happened_at FROM public.person n JOIN public.return_revision v USING (return_id) JOIN public.act a ON a.act_id = v.act_id
         WHERE n.person_ref = y.person_ref AND n.role = 'principal' AND v.facts ->> ${FACT} = 'no'
           AND v.recorded_at >= n.added_at AND v.recorded_at < coalesce(n.left_at, 'infinity')
           AND NOT EXISTS (SELECT FROM public.return_revision u WHERE u.return_id = v.return_id AND u.revision = v.revision - 1
                              AND u.recorded_at >= n.added_at AND u.facts ->> ${FACT} = 'no')) said`;

/** A no that was entered as a fact closed no other file of hers, and after any no the partners of those files kept what they had read. */
export class ToldOfANoElsewhere1779000000300 implements MigrationInterface {
  readonly name = 'ToldOfANoElsewhere1779000000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('is_refused_elsewhere', RECORDED, OR_STATED)}
ALTER FUNCTION is_refused_elsewhere SECURITY DEFINER;
GRANT EXECUTE ON FUNCTION is_refused_elsewhere TO intake_acts;

-- Who has read a handover on her other files, of what her no keeps from them now. For those who may record her word on this one.
CREATE FUNCTION handed_elsewhere(of_return uuid, of_person uuid, of_code text) RETURNS TABLE (case_ref uuid, authority text, partners text[])
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  hers CONSTANT uuid[] := ARRAY(
    SELECT DISTINCT y.person_ref FROM public.planned_return p JOIN public.person_token x USING (return_id)
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> of_return AND y.identifying
     WHERE p.return_id = of_return AND x.person_ref = of_person AND x.identifying
       AND (p.organisation = current_setting('app.organisation', true) OR EXISTS (SELECT FROM public.case_access a
             WHERE a.return_id = p.return_id AND a.user_id = current_setting('app.user_id', true) AND a.ended_at IS NULL)));
BEGIN
  RETURN QUERY SELECT p.case_ref, p.organisation, array_agg(DISTINCT e.organisation)
    FROM public.person n JOIN public.planned_return p USING (return_id) JOIN public.audit_entry e ON e.subject = p.case_ref::text
   WHERE n.person_ref = ANY (hers) AND n.erased_at IS NULL AND public.is_refused_elsewhere(n.return_id, n.person_ref, of_code)
     AND ${PARTNER_LEARNT_NAMES} AND e.recorded_at BETWEEN n.added_at AND coalesce(n.left_at, 'infinity')
     AND (of_code = 'CN-02' OR EXISTS (SELECT FROM public.consent k WHERE k.person_ref = n.person_ref AND k.code = of_code AND k.given))
   GROUP BY p.case_ref, p.organisation;
END $$;
REVOKE ALL ON FUNCTION handed_elsewhere FROM PUBLIC;
GRANT EXECUTE ON FUNCTION handed_elsewhere TO intake_acts;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`DROP FUNCTION handed_elsewhere;
REVOKE ALL ON FUNCTION is_refused_elsewhere FROM intake_acts;
ALTER FUNCTION is_refused_elsewhere SECURITY INVOKER;
${inFunction('is_refused_elsewhere', OR_STATED, RECORDED)}`);
  }
}
