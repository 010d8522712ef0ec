import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Whether she is visited is derived from her words from now on, so every no that stands needs words that bear it out. */
export class DeparturesHeard1782000200000 implements MigrationInterface {
  readonly name = 'DeparturesHeard1782000200000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE support_case ADD departures jsonb NOT NULL DEFAULT '[]';
COMMENT ON COLUMN support_case.departures IS 'departedAt and revision of every departure heard of, also of overtaken ones';
UPDATE support_case c SET
    departures = jsonb_build_array(jsonb_build_object('departedAt', a.departed_at,
      'revision', CASE WHEN a.monitoring_declined THEN 0 ELSE c.event_revision END)),
    -- Earlier versions kept some of them on the arrival alone.
    choice_declined = c.choice_declined OR a.monitoring_declined AND c.choice_at IS NULL
      -- Who is back may have said yes since.
      AND (a.state <> 'called-off' OR c.phase = 'withdrawn')
  FROM arrival a WHERE a.case_ref = c.case_ref;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE support_case DROP departures');
  }
}
