import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { LOOK_AGAIN } from './1768000001000-consent-taken-back.js';

const LATER_ELSEWHERE = "e.valid_from > (said_no AT TIME ZONE 'UTC')::date";
const LATER_WITHIN = "p.valid_from > (r.at AT TIME ZONE 'UTC')::date";

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['is_consent_missing', LATER_ELSEWHERE, `${LATER_ELSEWHERE} AND public.filed_at(e) > said_no`],
  ['refusals_elsewhere', "e.valid_from::timestamp AT TIME ZONE 'UTC'", 'public.said_by(e)'],
  ['is_consent_missing_within', 'SELECT e.outcome,', 'SELECT public.filed_at(e), public.said_by(e), e.outcome,'],
  ['is_consent_missing_within', "p.valid_from::timestamp AT TIME ZONE 'UTC'", 'p.said_by'],
  ['is_consent_missing_within', LATER_WITHIN, `${LATER_WITHIN} AND p.filed_at > r.at`],
] as const;

const SETTINGS = 'LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';

/** A consent (EV-12) may bear tomorrow's date. By that date it answered a no that she said when it lay on the file already. */
export class FiledAfterHerNo1780500000300 implements MigrationInterface {
  readonly name = 'FiledAfterHerNo1780500000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION filed_at(paper evidence) RETURNS timestamptz ${SETTINGS} AS $$
BEGIN
  RETURN (SELECT a.recorded_at FROM public.act a WHERE a.act_id = paper.act_id);
END $$;

-- A paper tells no hour: the last moment of its day at which it can have been made.
CREATE FUNCTION said_by(paper evidence) RETURNS timestamptz ${SETTINGS} AS $$
BEGIN
  RETURN greatest(paper.valid_from::timestamp AT TIME ZONE 'UTC',
                  least(public.filed_at(paper), (paper.valid_from + time '23:59:59.999999') AT TIME ZONE 'UTC'));
END $$;
REVOKE ALL ON FUNCTION filed_at, said_by FROM PUBLIC;
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}
${LOOK_AGAIN}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.toReversed()
      .map(([name, before, now]) => inFunction(name, now, before))
      .join('')}
DROP FUNCTION said_by, filed_at;`);
  }
}
