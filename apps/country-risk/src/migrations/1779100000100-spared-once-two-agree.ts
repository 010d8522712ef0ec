import type { MigrationInterface, QueryRunner } from 'typeorm';

const STANDING_NOTES = `
CREATE OR REPLACE VIEW standing_region_note WITH (security_invoker = true) AS
  SELECT region_note_id, country, region, outcome, dated, summary, source, recorded_at, recorded_by FROM region_note n
  WHERE NOT EXISTS (SELECT FROM region_note_retraction r WHERE r.region_note_id = n.region_note_id)`;

/**
 * To say that a crisis spares a place, to note in its favour, or to take back a warning of it frees the returns that lead there: two
 * analysts do it. What one said before waits for the second too; what one took back before stays so.
 */
export class SparedOnceTwoAgree1779100000100 implements MigrationInterface {
  readonly name = 'SparedOnceTwoAgree1779100000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE flag_entry ADD recorded_person text, ADD confirmed_at timestamptz, ADD confirmed_by text,
  ADD waits boolean NOT NULL GENERATED ALWAYS AS (flag = 'regionAffected' AND value = 'no' AND confirmed_by IS NULL) STORED,
  ADD CONSTRAINT flag_entry_second CHECK (confirmed_by <> recorded_by);
ALTER TABLE region_note ADD recorded_person text, ADD confirmed_at timestamptz, ADD confirmed_by text,
  ADD end_asked_by text, ADD end_asked_person text, ADD end_asked_reason text,
  ADD waits boolean NOT NULL GENERATED ALWAYS AS (outcome = 'favourable' AND confirmed_by IS NULL) STORED,
  ADD CONSTRAINT region_note_second CHECK (confirmed_by <> recorded_by);
GRANT UPDATE (confirmed_at, confirmed_by, end_asked_by, end_asked_person, end_asked_reason) ON region_note TO country_risk_app;
${STANDING_NOTES} AND NOT waits;
CREATE FUNCTION refuse_retraction_by_one() RETURNS trigger LANGUAGE plpgsql SET search_path = public, pg_temp AS $$
BEGIN
  PERFORM FROM region_note WHERE region_note_id = NEW.region_note_id AND (outcome = 'favourable' OR end_asked_by <> NEW.retracted_by);
  IF NOT FOUND THEN
    RAISE EXCEPTION 'a warning is taken back by two analysts' USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER region_note_warns_until_two_agree BEFORE INSERT ON region_note_retraction
  FOR EACH ROW EXECUTE FUNCTION refuse_retraction_by_one();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP FUNCTION refuse_retraction_by_one() CASCADE;
${STANDING_NOTES};
ALTER TABLE region_note DROP waits, DROP recorded_person, DROP confirmed_at, DROP confirmed_by,
  DROP end_asked_by, DROP end_asked_person, DROP end_asked_reason;
ALTER TABLE flag_entry DROP waits, DROP recorded_person, DROP confirmed_at, DROP confirmed_by;`);
  }
}
