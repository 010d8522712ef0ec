import type { MigrationInterface, QueryRunner } from 'typeorm';

/** When somebody was said to have left, what they had taken on, and who of an organisation is still here. */
export class Leavers1781000600100 implements MigrationInterface {
  readonly name = 'Leavers1781000600100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE account_presence ADD removed_at timestamptz;
CREATE INDEX account_presence_of_organisation ON account_presence (organisation, seen_on);
CREATE INDEX alert_taken_on ON alert (code) WHERE state = 'acknowledged';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP INDEX alert_taken_on, account_presence_of_organisation; ALTER TABLE account_presence DROP removed_at');
  }
}
