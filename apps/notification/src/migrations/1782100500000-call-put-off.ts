import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A report that came within the pause after an alert was raised, and found it taken on, called nobody: not then and not later. */
export class CallPutOff1782100500000 implements MigrationInterface {
  readonly name = 'CallPutOff1782100500000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE alert ADD is_call_put_off boolean NOT NULL DEFAULT false;
CREATE INDEX alert_call_put_off ON alert (dedupe_key) WHERE is_call_put_off AND state = 'acknowledged';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE alert DROP is_call_put_off');
  }
}
