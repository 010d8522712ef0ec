import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const THE_TASK = "reasons = '{handover-over}'";
const ALSO_THE_OFFICERS = "reasons IN ('{handover-over}', '{handover-over,partner-untold}')";

/** A partner that was suspended went on hearing of the people it had to let go (domain reference 8.4). */
export class PartnersOut1781000600000 implements MigrationInterface {
  readonly name = 'PartnersOut1781000600000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE partner_out (organisation text PRIMARY KEY, is_out boolean NOT NULL, said_at timestamptz NOT NULL);
ALTER TABLE partner_out ENABLE ROW LEVEL SECURITY;
CREATE POLICY partner_out_own ON partner_out USING ((SELECT acts_for_the_system()));
GRANT SELECT, INSERT, UPDATE ON partner_out TO notification_app;`);
    await db.query(inFunction('reduce_alerts', THE_TASK, ALSO_THE_OFFICERS));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('reduce_alerts', ALSO_THE_OFFICERS, THE_TASK));
    await db.query('DROP TABLE partner_out');
  }
}
