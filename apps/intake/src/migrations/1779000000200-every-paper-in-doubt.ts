import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const LOGGED = '), logged AS (';
const NOTED = `), noted AS (
    UPDATE public.partner_heard_out o SET halted = true FROM held h WHERE o.return_id = h.return_id
  ${LOGGED}`;

/** Of `planned_return p`. A halt that stands is ended for the revision that was read, so with every paper that came meanwhile. */
const GOES_ON_WITHOUT_SOMEBODY = `EXISTS (SELECT FROM public.partner_heard_out o WHERE o.return_id = p.return_id) AND NOT EXISTS (
    SELECT FROM public.stop s WHERE s.return_id = p.return_id AND s.cause = 'papers-in-doubt' AND NOT EXISTS (
      SELECT FROM public.stop_end looked WHERE looked.stop_id = s.stop_id AND NOT public.is_retracted(p.return_id, looked.act_id)))`;

/** Once a senior officer had looked and ended the halt, the paper of the barred partner could be filed again and counted. */
export class EveryPaperInDoubt1779000000200 implements MigrationInterface {
  readonly name = 'EveryPaperInDoubt1779000000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK TABLE planned_return IN EXCLUSIVE MODE;
${inFunction('hold_for_partners_papers', NOTED, LOGGED)}
ALTER TABLE partner_heard_out DROP halted;

CREATE FUNCTION doubt_partners_paper() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.hold_for_partners_papers(ARRAY[p.case_ref]) FROM public.planned_return p
   WHERE p.return_id = NEW.return_id AND ${GOES_ON_WITHOUT_SOMEBODY};
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION doubt_partners_paper FROM PUBLIC;
-- Nobody is out of a case that is only being registered.
CREATE TRIGGER evidence_in_doubt AFTER INSERT ON evidence FOR EACH ROW
  WHEN (NEW.issuer_role = 'partner' AND NEW.outcome = 'favourable' AND NEW.revision > 1) EXECUTE FUNCTION doubt_partners_paper();

DO $$
DECLARE
  unread CONSTANT uuid[] := ARRAY(SELECT p.case_ref FROM planned_return p WHERE ${GOES_ON_WITHOUT_SOMEBODY} AND EXISTS (
    SELECT FROM evidence e JOIN act filed USING (return_id, act_id)
     WHERE e.return_id = p.return_id AND e.issuer_role = 'partner' AND e.outcome = 'favourable' AND filed.recorded_at >= ALL (
       SELECT looked.ended_at FROM stop s JOIN stop_end looked USING (stop_id) WHERE s.return_id = p.return_id AND s.cause = 'papers-in-doubt')));
BEGIN
  PERFORM hold_for_partners_papers(unread);
  UPDATE planned_return SET next_change_at = guard_now() WHERE case_ref = ANY (unread);
END $$;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP FUNCTION doubt_partners_paper CASCADE;
ALTER TABLE partner_heard_out ADD halted boolean NOT NULL DEFAULT false;
${inFunction('hold_for_partners_papers', LOGGED, NOTED)}`);
  }
}
