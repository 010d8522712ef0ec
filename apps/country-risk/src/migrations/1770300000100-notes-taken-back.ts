import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A note on the wrong place, or with the wrong outcome, could be undone only by an invented one that said the opposite. */
export class NotesTakenBack1770300000100 implements MigrationInterface {
  readonly name = 'NotesTakenBack1770300000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE region_note_retraction (
  region_note_id uuid PRIMARY KEY REFERENCES region_note,
  reason text NOT NULL,
  retracted_at timestamptz NOT NULL,
  retracted_by text NOT NULL
);
ALTER TABLE region_note_retraction ENABLE ROW LEVEL SECURITY;
CREATE POLICY region_note_retraction_read ON region_note_retraction FOR SELECT USING (true);
CREATE POLICY region_note_retraction_enter ON region_note_retraction FOR INSERT WITH CHECK ((SELECT has_role('analyst')));
CREATE VIEW standing_region_note WITH (security_invoker = true) AS
  SELECT n.* FROM region_note n WHERE NOT EXISTS (SELECT FROM region_note_retraction r WHERE r.region_note_id = n.region_note_id);
GRANT SELECT, INSERT ON region_note_retraction TO country_risk_app;
GRANT SELECT ON standing_region_note TO country_risk_app;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TABLE region_note_retraction CASCADE');
  }
}
