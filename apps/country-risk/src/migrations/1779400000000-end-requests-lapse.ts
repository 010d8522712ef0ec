import type { MigrationInterface, QueryRunner } from 'typeorm';

const inTime = (ended: string): string => `coalesce(${ended} < end_asked_at + interval '72 hours', false)`;

/** Two who end a danger months apart have not judged the same one. Requests from before tell no moment, and so have lapsed. */
export class EndRequestsLapse1779400000000 implements MigrationInterface {
  readonly name = 'EndRequestsLapse1779400000000';

  async up(db: QueryRunner): Promise<void> {
    // What was ended before stays ended.
    await db.query(`
ALTER TABLE flag_entry ADD end_asked_at timestamptz,
  ADD CONSTRAINT flag_entry_two_agree_in_time CHECK (value = 'no' OR ended_at IS NULL OR end_reported OR ${inTime('ended_at')}) NOT VALID;
ALTER TABLE region_override ADD end_asked_at timestamptz,
  ADD CONSTRAINT region_override_two_agree_in_time CHECK (effect = 'lower' OR ended_at IS NULL OR ${inTime('ended_at')}) NOT VALID;
ALTER TABLE region_note ADD end_asked_at timestamptz;
GRANT UPDATE (end_asked_at) ON region_note TO country_risk_app;
CREATE FUNCTION refuse_late_retraction() RETURNS trigger LANGUAGE plpgsql SET search_path = public, pg_temp AS $$
BEGIN
  PERFORM FROM region_note WHERE region_note_id = NEW.region_note_id AND (outcome = 'favourable' OR ${inTime('NEW.retracted_at')});
  IF NOT FOUND THEN
    RAISE EXCEPTION 'the request to take this warning back has lapsed' USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
  END IF;
  RETURN NEW;
END $$;
CREATE TRIGGER region_note_two_agree_in_time AFTER INSERT ON region_note_retraction
  FOR EACH ROW EXECUTE FUNCTION refuse_late_retraction();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP FUNCTION refuse_late_retraction() CASCADE;
ALTER TABLE region_note DROP end_asked_at;
ALTER TABLE region_override DROP end_asked_at;
ALTER TABLE flag_entry DROP end_asked_at;`);
  }
}
