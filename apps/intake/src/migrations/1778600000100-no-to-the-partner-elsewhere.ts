import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const REFUSED = `
-- Whether she has said no on another file to what opens something to the country of origin, and yes since neither there nor here.
CREATE FUNCTION is_refused_elsewhere(of_return uuid, of_person uuid, of_code text) RETURNS boolean LANGUAGE plpgsql STABLE
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF of_code NOT IN ('CN-02', 'CN-03', 'CN-04') THEN RETURN false; END IF;
  RETURN EXISTS (
    SELECT FROM public.person_token x
      JOIN public.person_token y ON y.token = x.token AND y.return_id <> of_return AND y.identifying
      JOIN public.consent said ON said.person_ref = y.person_ref AND said.code = of_code AND NOT said.given
     WHERE x.return_id = of_return AND x.person_ref = of_person AND x.identifying AND NOT EXISTS (
       SELECT FROM public.consent k WHERE k.person_ref IN (of_person, y.person_ref) AND k.code = of_code AND k.given AND k.at > said.at));
END $$;
REVOKE ALL ON FUNCTION is_refused_elsewhere FROM PUBLIC;`;

const unless = (person: string, code = "'CN-02'"): string => `AND NOT public.is_refused_elsewhere(of_return, ${person}, ${code})`;
const PRINCIPAL = "AND v.facts ->> 'shareWithPartner' = 'yes'";
const EACH = 'AND n.person_ref = of_person';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['consent_stands', 'LIMIT 1), false)', `LIMIT 1), false) ${unless('of_person', 'of_code')}`],
  ['partner_may_know', PRINCIPAL, `${PRINCIPAL} ${unless('n.person_ref')}`],
  ['partner_may_know', EACH, `${EACH} ${unless('of_person')}`],
  ['handed_file', ', told,', ` ${unless('principal')}, told,`],
] as const;

/** She took her consent back on one file, and on another the partner in the country of origin went on reading name, contact and history. */
export class NoToThePartnerElsewhere1778600000100 implements MigrationInterface {
  readonly name = 'NoToThePartnerElsewhere1778600000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(REFUSED + CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
DROP FUNCTION is_refused_elsewhere;`);
  }
}
