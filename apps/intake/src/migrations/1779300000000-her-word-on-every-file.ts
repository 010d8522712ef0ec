import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const PLANNED = 'LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
const FACT = "CASE of_code WHEN 'CN-02' THEN 'shareWithPartner' WHEN 'CN-03' THEN 'shareWithOriginAuthorities' END";
const SPEAKS = "a.role IN ('representative', 'guardian', 'counsellor')";

const noesOf = (person: string, ofConsent: string, ofFact: string): string => `
        SELECT ${ofConsent} FROM public.consent k WHERE k.person_ref = ${person} AND k.code = of_code AND NOT k.given
        UNION ALL
        SELECT ${ofFact} FROM public.person n JOIN public.return_revision v USING (return_id) JOIN public.act a ON a.act_id = v.act_id
         WHERE n.person_ref = ${person} AND n.role = 'principal' AND v.facts ->> ${FACT} = 'no'
           AND v.recorded_at >= n.added_at AND v.recorded_at < coalesce(n.left_at, 'infinity')
           AND NOT EXISTS (SELECT FROM public.return_revision u WHERE u.return_id = v.return_id AND u.revision = v.revision - 1
                              AND u.recorded_at >= n.added_at AND u.facts ->> ${FACT} = 'no')`;
const saidElsewhere = (noes: string, ending: string): string => `FROM public.person_token x
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> of_return AND y.identifying
      CROSS JOIN LATERAL (${noes}) said
     WHERE x.return_id = of_return AND x.person_ref = of_person AND x.identifying AND NOT EXISTS (
       SELECT FROM public.consent k WHERE k.person_ref IN (of_person, y.person_ref) AND k.code = of_code AND k.given AND k.at > said.at${ending})`;

/** The id of an act tells its time, and the authority of the yes can read the row. */
const markOfNo = (yes: string): string => `sha256(uuid_send(${yes}.consent_id) || uuid_send(said.act_id))`;
/** A yes that was on record first went around nothing. */
const ENDS_IT = `
          AND (k.vouched OR ${markOfNo('k')} = ANY (k.checked_against)
               OR (SELECT t.recorded_at FROM public.act t WHERE t.act_id = k.act_id) < (SELECT t.recorded_at FROM public.act t WHERE t.act_id = said.act_id))`;
const SHARED = "IF of_code NOT IN ('CN-02', 'CN-03', 'CN-04') THEN RETURN";
const UNTIL_ANY_YES = `${SHARED} false; END IF;
  RETURN EXISTS (
    SELECT ${saidElsewhere(noesOf('y.person_ref', 'k.at', 'a.happened_at'), '')});`;
const UNTIL_HER_YES = 'RETURN EXISTS (SELECT FROM public.standing_noes_elsewhere(of_return, of_person, of_code));';

const ON_THIS_FILE = `IF NOT before.given AND NOT (public.app_has_role('senior-officer') AND NOT EXISTS (SELECT FROM public.case_access a WHERE a.return_id = NEW.return_id
            AND ${SPEAKS} AND (a.ended_at IS NULL OR a.ended_at >= before.at)) AND NOT public.eyes_of(NEW.return_id, who) && public.eyes_of(NEW.return_id, before.recorded_by))
     AND NOT EXISTS (SELECT FROM public.case_access a WHERE a.return_id = NEW.return_id AND a.ended_at IS NULL
                        AND a.user_id = who AND ${SPEAKS} AND public.app_has_role(a.role)) THEN`;
const ON_EVERY_FILE = `NEW.vouched := EXISTS (SELECT FROM public.case_access a WHERE a.return_id = NEW.return_id AND a.ended_at IS NULL
                            AND a.user_id = who AND ${SPEAKS} AND public.app_has_role(a.role));
  IF NEW.vouched THEN RETURN NEW; END IF;
  -- Whatever time the yes names: a refusal that hung on it would tell when she said no elsewhere.
  SELECT array_agg(${markOfNo('NEW')}) FILTER (WHERE rule.is_met), bool_or(said.refuses AND rule.is_met IS NOT TRUE)
    INTO NEW.checked_against, is_refused
    FROM (SELECT before.at, before.act_id, true WHERE NOT before.given
          UNION ALL SELECT n.*, true FROM public.standing_noes_elsewhere(NEW.return_id, NEW.person_ref, NEW.code) n
          -- These refuse no yes here, but count on her other files. Only a yes of which monitors hear (AL-35) ends them.
          UNION ALL SELECT n.*, false FROM public.noes_to_sharing(NEW.person_ref, NEW.code) n WHERE NOT before.given) said (at, act_id, refuses)
    JOIN public.act t ON t.act_id = said.act_id
    CROSS JOIN LATERAL (
      SELECT bool_and(public.app_has_role('senior-officer')
               AND NOT public.eyes_of(f.return_id, who) && public.eyes_of(f.return_id, t.recorded_by)
               AND NOT EXISTS (SELECT FROM public.case_access a WHERE a.return_id = f.return_id AND ${SPEAKS} AND (a.ended_at IS NULL OR a.ended_at >= said.at)))
        FROM public.planned_return here
        -- The answer must not tell whom another authority has let in.
        JOIN public.planned_return f ON f.return_id = ANY (ARRAY[here.return_id, t.return_id]) AND f.organisation = here.organisation
       WHERE here.return_id = NEW.return_id) rule (is_met);
  IF is_refused THEN`;
const TRIGGER: Change[] = [
  ['before record;', 'before record; is_refused boolean;'],
  ['a.recorded_by INTO before', 'a.act_id INTO before'],
  [ON_THIS_FILE, ON_EVERY_FILE],
];

/**
 * An officer's yes on one file ended her no on another. To refuse it is not enough, since it can be recorded before she is named: so a yes
 * keeps the noes for which it was held to the rule.
 */
export class HerWordOnEveryFile1779300000000 implements MigrationInterface {
  readonly name = 'HerWordOnEveryFile1779300000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Those on record keep their effect.
ALTER TABLE consent ADD COLUMN vouched boolean DEFAULT true, ADD COLUMN checked_against bytea[];
ALTER TABLE consent ALTER COLUMN vouched DROP DEFAULT;
COMMENT ON COLUMN consent.vouched IS 'Of a yes, set by the database: recorded by who speaks for the person';
COMMENT ON COLUMN consent.checked_against IS 'Of a yes that is not vouched, set by the database: marks of the noes that its senior officer might end';

CREATE FUNCTION noes_to_sharing(of_person uuid, of_code text) RETURNS TABLE (at timestamptz, act_id uuid)
  STABLE ${PLANNED} AS $$
BEGIN
  RETURN QUERY ${noesOf('of_person', 'k.at, k.act_id', 'a.happened_at, a.act_id')};
END $$;

CREATE FUNCTION standing_noes_elsewhere(of_return uuid, of_person uuid, of_code text) RETURNS TABLE (said_at timestamptz, said_in uuid)
  STABLE ${PLANNED} AS $$
BEGIN
  ${SHARED}; END IF;
  RETURN QUERY SELECT DISTINCT said.at, said.act_id ${saidElsewhere(noesOf('y.person_ref', 'k.at, k.act_id', 'a.happened_at, a.act_id'), ENDS_IT)};
END $$;
REVOKE ALL ON FUNCTION noes_to_sharing, standing_noes_elsewhere FROM PUBLIC;
${inFunction('is_refused_elsewhere', UNTIL_ANY_YES, UNTIL_HER_YES)}
${changed('refuse_yes_after_no', TRIGGER)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${changed('refuse_yes_after_no', undone(TRIGGER))}
${inFunction('is_refused_elsewhere', UNTIL_HER_YES, UNTIL_ANY_YES)}
DROP FUNCTION noes_to_sharing, standing_noes_elsewhere;
ALTER TABLE consent DROP COLUMN vouched, DROP COLUMN checked_against;`);
  }
}
