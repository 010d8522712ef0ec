import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A no to visits was undone by an older yes that came late, and by word of a departure once the facts no longer had it. */
export class NoToVisitsStands1781900300000 implements MigrationInterface {
  readonly name = 'NoToVisitsStands1781900300000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE arrival ADD stopped_at timestamptz;
COMMENT ON COLUMN arrival.stopped_at IS 'When a partner last reported that she wants no more visits';
UPDATE arrival a SET stopped_at = (SELECT max(f.reported_at) FROM follow_up f WHERE f.case_ref = a.case_ref AND f.report ->> 'wish' = 'stop')
  WHERE a.monitoring_declined;
ALTER TABLE support_case ADD choice_declined boolean NOT NULL DEFAULT false, ADD choice_at timestamptz;
COMMENT ON COLUMN support_case.choice_at IS 'When intake recorded choice_revision. null: there is none, or it is not known';
-- No yes is dated: earlier versions did not tell it from no answer.
UPDATE support_case c SET choice_declined = true
  FROM support_request r WHERE r.case_ref = c.case_ref AND r.revision = coalesce(c.choice_revision, c.revision) AND r.monitoring_declined;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE arrival DROP stopped_at; ALTER TABLE support_case DROP choice_declined, DROP choice_at');
  }
}
