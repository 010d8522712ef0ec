import type { MigrationInterface, QueryRunner } from 'typeorm';

const isOut = (row: string): string => `(${row}.status = 'suspended' OR ${row}.conflicts <> '{}')`;

/** Intake tells a second suspension or bar from the first by its moment, whatever became of the messages between them. */
export class WhenOut1779600000000 implements MigrationInterface {
  readonly name = 'WhenOut1779600000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE support_case ADD last_barred_at timestamptz;
ALTER TABLE partner ADD last_out_at timestamptz;
CREATE FUNCTION note_going_out() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.last_out_at := CASE WHEN ${isOut('NEW')} AND NOT ${isOut('OLD')} THEN NEW.updated_at ELSE OLD.last_out_at END;
  RETURN NEW;
END $$;
-- By its name it runs after partner_own_vetting, which would take the moment for the partner's own entry.
CREATE TRIGGER partner_went_out BEFORE UPDATE ON partner FOR EACH ROW EXECUTE FUNCTION note_going_out();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP TRIGGER partner_went_out ON partner;
DROP FUNCTION note_going_out;
ALTER TABLE partner DROP last_out_at;
ALTER TABLE support_case DROP last_barred_at;`);
  }
}
