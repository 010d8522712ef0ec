import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * The service seals the addresses that are there: a migration has no key. `url` is then empty and not null, for which an older replica
 * would write no delivery and say nothing.
 */
export class SealedAddresses1781700300000 implements MigrationInterface {
  readonly name = 'SealedAddresses1781700300000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE webhook ADD sealed_url bytea, ADD CONSTRAINT webhook_one_address CHECK ((url = '') = (sealed_url IS NOT NULL));
UPDATE delivery SET address = '' WHERE channel = 'webhook';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DO $$ BEGIN
  IF EXISTS (SELECT FROM webhook WHERE url = '') THEN RAISE 'an older version cannot read sealed addresses: remove those webhooks first'; END IF;
END $$;
UPDATE delivery d SET address = w.url FROM webhook w WHERE w.webhook_id = d.webhook_id;
ALTER TABLE webhook DROP sealed_url;`);
  }
}
