import type { MigrationInterface, QueryRunner } from 'typeorm';

/** After a stop, travellers waited behind everything else that was due, and what was done just before it had no second look. */
export class CatchUp1780400000000 implements MigrationInterface {
  readonly name = 'CatchUp1780400000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE INDEX planned_return_due_travelling ON planned_return (next_change_at)
  WHERE state IN ('approved', 'suspended', 'departed', 'departed-outside');

CREATE TABLE second_look (begun_at timestamptz NOT NULL, only_row boolean CONSTRAINT second_look_once PRIMARY KEY DEFAULT true CHECK (only_row));
COMMENT ON TABLE second_look IS 'Up to when acts were looked at once more for files of one person';
INSERT INTO second_look VALUES (now() - interval '1 hour');
ALTER TABLE second_look ENABLE ROW LEVEL SECURITY;
CREATE POLICY second_look_for_nobody ON second_look TO intake_worker USING (current_setting('app.organisation', true) = 'system');
GRANT SELECT, UPDATE (begun_at) ON second_look TO intake_worker;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TABLE second_look; DROP INDEX planned_return_due_travelling');
  }
}
