import type { MigrationInterface, QueryRunner } from 'typeorm';

/** When the newest token of an account was made, in seconds since 1970. That changes every few minutes, and has nobody read subscriptions anew. */
export class NewestToken1781900100000 implements MigrationInterface {
  readonly name = 'NewestToken1781900100000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE account_presence ADD token_issued float8 NOT NULL DEFAULT 0;
CREATE OR REPLACE TRIGGER account_presence_changed AFTER INSERT OR UPDATE OF organisation, roles, seen_on, removed_at ON account_presence
  FOR EACH STATEMENT EXECUTE FUNCTION raise_subscription_version();`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE OR REPLACE TRIGGER account_presence_changed AFTER INSERT OR UPDATE ON account_presence
  FOR EACH STATEMENT EXECUTE FUNCTION raise_subscription_version();
ALTER TABLE account_presence DROP token_issued;`);
  }
}
