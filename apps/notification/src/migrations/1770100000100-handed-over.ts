import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Who has had a case until when: an alarm that is still addressed to them goes to whoever has it now. */
export class HandedOver1770100000100 implements MigrationInterface {
  readonly name = 'HandedOver1770100000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE hand_over (
  case_ref uuid NOT NULL,
  former text NOT NULL,
  authority text NOT NULL,
  said_at timestamptz NOT NULL,
  recorded_at timestamptz NOT NULL,
  CONSTRAINT hand_over_once PRIMARY KEY (case_ref, said_at, former)
);
ALTER TABLE hand_over ENABLE ROW LEVEL SECURITY;
CREATE POLICY hand_over_own ON hand_over USING ((SELECT acts_for_the_system()));
GRANT SELECT, INSERT, DELETE ON hand_over TO notification_app;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TABLE hand_over');
  }
}
