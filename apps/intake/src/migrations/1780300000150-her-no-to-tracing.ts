import type { MigrationInterface, QueryRunner } from 'typeorm';

const PLANNED = 'SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan';
const SPEAKS = "a.return_id = NEW.return_id AND a.role IN ('representative', 'guardian', 'counsellor')";

/** One officer could end the no to family tracing that she gave her counsellor. The rule is that of consents. */
export class HerNoToTracing1780300000150 implements MigrationInterface {
  readonly name = 'HerNoToTracing1780300000150';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Every no, retracted or not, and every retracted yes, until a yes that was both said and recorded after it: one that was on record
-- first was not held to the rule.
CREATE FUNCTION words_against_tracing(of_return uuid) RETURNS TABLE (is_no boolean, said_at timestamptz, said_in uuid)
  LANGUAGE plpgsql STABLE ${PLANNED} AS $$
BEGIN
  RETURN QUERY WITH word AS (
    SELECT c.*, c.choice = 'accepted' AND NOT EXISTS (SELECT FROM public.act r WHERE r.return_id = of_return AND r.retracts = c.act_id) AS is_yes
      FROM public.service_choice c WHERE c.return_id = of_return AND c.service = 'SV-15')
  SELECT x.choice <> 'accepted', x.chosen_at, x.act_id FROM word x WHERE NOT x.is_yes AND NOT EXISTS (
    SELECT FROM word y WHERE y.is_yes AND (y.chosen_at >= x.chosen_at OR x.choice = 'accepted')
       AND (y.revision, y.service_choice_id) > (x.revision, x.service_choice_id));
END $$;

CREATE FUNCTION refuse_tracing_after_no() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER ${PLANNED} AS $$
DECLARE
  who CONSTANT text := current_setting('app.user_id', true);
BEGIN
  IF EXISTS (SELECT FROM public.case_access a WHERE ${SPEAKS} AND a.ended_at IS NULL AND a.user_id = who AND public.app_has_role(a.role)) THEN
    RETURN NEW;
  END IF;
  IF EXISTS (SELECT FROM public.words_against_tracing(NEW.return_id) n JOIN public.act t ON t.act_id = n.said_in
              WHERE n.is_no AND (public.app_has_role('senior-officer')
                AND NOT public.eyes_of(NEW.return_id, who) && public.eyes_of(NEW.return_id, t.recorded_by)
                AND NOT EXISTS (SELECT FROM public.case_access a WHERE ${SPEAKS} AND (a.ended_at IS NULL OR a.ended_at >= n.said_at))) IS NOT TRUE) THEN
    RAISE EXCEPTION 'The person said no: only who speaks for them says yes' USING ERRCODE = 'check_violation', CONSTRAINT = 'consent_word_of_the_person';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION words_against_tracing, refuse_tracing_after_no FROM PUBLIC;
GRANT EXECUTE ON FUNCTION words_against_tracing TO intake_acts;
CREATE TRIGGER service_choice_word_of_the_person BEFORE INSERT ON service_choice
  FOR EACH ROW WHEN (NEW.service = 'SV-15' AND NEW.choice = 'accepted') EXECUTE FUNCTION refuse_tracing_after_no();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION refuse_tracing_after_no, words_against_tracing CASCADE');
  }
}
