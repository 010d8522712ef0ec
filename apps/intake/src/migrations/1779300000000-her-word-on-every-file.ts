import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const PLANNED = 'LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
const FACT = "CASE of_code WHEN 'CN-02' THEN 'shareWithPartner' WHEN 'CN-03' THEN 'shareWithOriginAuthorities' END";
const SPEAKS = "a.role IN ('representative', 'guardian', 'counsellor')";

const saidElsewhere = (ofConsent: string, ofFact: string, ending: string): string => `FROM public.person_token x
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> of_return AND y.identifying
      CROSS JOIN LATERAL (
        SELECT ${ofConsent} FROM public.consent k WHERE k.person_ref = y.person_ref AND k.code = of_code AND NOT k.given
        UNION ALL
        SELECT ${ofFact} FROM public.person n JOIN public.return_revision v USING (return_id) JOIN public.act a ON a.act_id = v.act_id
         WHERE n.person_ref = y.person_ref AND n.role = 'principal' AND v.facts ->> ${FACT} = 'no'
           AND v.recorded_at >= n.added_at AND v.recorded_at < coalesce(n.left_at, 'infinity')
           AND NOT EXISTS (SELECT FROM public.return_revision u WHERE u.return_id = v.return_id AND u.revision = v.revision - 1
                              AND u.recorded_at >= n.added_at AND u.facts ->> ${FACT} = 'no')) said
     WHERE x.return_id = of_return AND x.person_ref = of_person AND x.identifying AND NOT EXISTS (
       SELECT FROM public.consent k WHERE k.person_ref IN (of_person, y.person_ref) AND k.code = of_code AND k.given AND k.at > said.at${ending})`;

/** A yes on the file of the no was held to it there, and one that was on record first went around nothing. */
const ENDS_IT = `
          AND (k.vouched OR k.person_ref = y.person_ref
               OR (SELECT t.recorded_at FROM public.act t WHERE t.act_id = k.act_id) < (SELECT t.recorded_at FROM public.act t WHERE t.act_id = said.act_id))`;
const SHARED = "IF of_code NOT IN ('CN-02', 'CN-03', 'CN-04') THEN RETURN";
const UNTIL_ANY_YES = `${SHARED} false; END IF;
  RETURN EXISTS (
    SELECT ${saidElsewhere('k.at', 'a.happened_at', '')});`;
const UNTIL_HER_YES = 'RETURN EXISTS (SELECT FROM public.standing_noes_elsewhere(of_return, of_person, of_code));';

const ON_THIS_FILE = `IF NOT before.given AND NOT (public.app_has_role('senior-officer') AND NOT EXISTS (SELECT FROM public.case_access a WHERE a.return_id = NEW.return_id
            AND ${SPEAKS} AND (a.ended_at IS NULL OR a.ended_at >= before.at)) AND NOT public.eyes_of(NEW.return_id, who) && public.eyes_of(NEW.return_id, before.recorded_by))
     AND NOT EXISTS (SELECT FROM public.case_access a WHERE a.return_id = NEW.return_id AND a.ended_at IS NULL
                        AND a.user_id = who AND ${SPEAKS} AND public.app_has_role(a.role)) THEN`;
const ON_EVERY_FILE = `NEW.vouched := EXISTS (SELECT FROM public.case_access a WHERE a.return_id = NEW.return_id AND a.ended_at IS NULL
                            AND a.user_id = who AND ${SPEAKS} AND public.app_has_role(a.role));
  IF NEW.vouched THEN RETURN NEW; END IF;
  -- Stays null where there is no no.
  SELECT bool_and(public.app_has_role('senior-officer')
           AND NOT public.eyes_of(f.return_id, who) && public.eyes_of(f.return_id, said.recorded_by)
           AND NOT EXISTS (SELECT FROM public.case_access a WHERE a.return_id = f.return_id AND ${SPEAKS} AND (a.ended_at IS NULL OR a.ended_at >= said.at)))
    INTO NEW.vouched
    FROM (SELECT NEW.return_id, before.at, before.recorded_by WHERE NOT before.given
          UNION ALL SELECT t.return_id, n.said_at, t.recorded_by FROM public.standing_noes_elsewhere(NEW.return_id, NEW.person_ref, NEW.code) n
            JOIN public.act t ON t.act_id = n.said_in WHERE n.said_at <= NEW.at) said (return_id, at, recorded_by)
    JOIN public.planned_return here ON here.return_id = NEW.return_id
    -- The answer must not tell whom another authority has let in.
    JOIN public.planned_return f ON f.return_id = ANY (ARRAY[here.return_id, said.return_id]) AND f.organisation = here.organisation;
  IF NOT NEW.vouched THEN`;

/**
 * An officer's yes on one file ended her no on another. To refuse it is not enough, since it can be recorded before she is named: so a yes
 * keeps whether it was held to the rule.
 */
export class HerWordOnEveryFile1779300000000 implements MigrationInterface {
  readonly name = 'HerWordOnEveryFile1779300000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Those on record keep their effect.
ALTER TABLE consent ADD COLUMN vouched boolean DEFAULT true;
ALTER TABLE consent ALTER COLUMN vouched DROP DEFAULT;
COMMENT ON COLUMN consent.vouched IS 'Of a yes, set by the database: recorded by who speaks for the person, or by a senior officer who might after a no';

CREATE FUNCTION standing_noes_elsewhere(of_return uuid, of_person uuid, of_code text) RETURNS TABLE (said_at timestamptz, said_in uuid)
  STABLE ${PLANNED} AS $$
BEGIN
  ${SHARED}; END IF;
  RETURN QUERY SELECT DISTINCT said.at, said.act_id ${saidElsewhere('k.at, k.act_id', 'a.happened_at, a.act_id', ENDS_IT)};
END $$;
REVOKE ALL ON FUNCTION standing_noes_elsewhere FROM PUBLIC;
${inFunction('is_refused_elsewhere', UNTIL_ANY_YES, UNTIL_HER_YES)}
${inFunction('refuse_yes_after_no', ON_THIS_FILE, ON_EVERY_FILE)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('refuse_yes_after_no', ON_EVERY_FILE, ON_THIS_FILE)}
${inFunction('is_refused_elsewhere', UNTIL_HER_YES, UNTIL_ANY_YES)}
DROP FUNCTION standing_noes_elsewhere;
ALTER TABLE consent DROP COLUMN vouched;`);
  }
}
