import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Every page of the console asks whether an alert is open: for whoever had none, all that they were ever told was read. */
export class OpenByIndex1781000700000 implements MigrationInterface {
  readonly name = 'OpenByIndex1781000700000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
LOCK alert, alert_audience;
-- True at first, so that only the rows of what is open are written.
ALTER TABLE alert_audience ADD is_settled boolean NOT NULL DEFAULT true;
ALTER TABLE alert_audience ALTER is_settled SET DEFAULT false;
UPDATE alert_audience x SET is_settled = false FROM alert a WHERE a.alert_id = x.alert_id AND a.state = 'open';
COMMENT ON COLUMN alert_audience.is_settled IS 'Never true of an open alert. Any other without it costs a list time, nothing else.';
CREATE INDEX alert_audience_open ON alert_audience (tag, raised_at, alert_id) WHERE NOT is_settled AND NOT is_in_group;
CREATE FUNCTION note_settled() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  -- What was raised into a group is not in that index, and is taken on by the thousand.
  UPDATE public.alert_audience x SET is_settled = NEW.state <> 'open' WHERE x.alert_id = NEW.alert_id AND (x.is_settled OR NOT x.is_in_group);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION note_settled FROM PUBLIC;
CREATE TRIGGER alert_settled AFTER UPDATE OF state ON alert
  FOR EACH ROW WHEN ((OLD.state = 'open') <> (NEW.state = 'open')) EXECUTE FUNCTION note_settled();
ANALYZE alert_audience;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP FUNCTION note_settled CASCADE; ALTER TABLE alert_audience DROP is_settled');
  }
}
