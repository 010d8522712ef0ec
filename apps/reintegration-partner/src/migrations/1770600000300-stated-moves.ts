import type { MigrationInterface, QueryRunner } from 'typeorm';

const renewSite = (site: string): string => `
CREATE OR REPLACE FUNCTION renew_site() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.site_id := ${site};
  RETURN NEW;
END $$`;

/** Districts do not show a move within one, so it can be stated; and the first that a place names say where it is, not that it moved. */
export class StatedMoves1770600000300 implements MigrationInterface {
  readonly name = 'StatedMoves1770600000300';

  async up(db: QueryRunner): Promise<void> {
    // Never the id that was written: an earlier one would bring promises for that site back.
    await db.query(
      renewSite(`CASE WHEN NEW.site_id <> OLD.site_id OR NEW.country <> OLD.country
      OR (OLD.premises <> '{}' AND (NEW.premises = '{}' OR NOT NEW.premises <@ OLD.premises))
    THEN gen_random_uuid() ELSE OLD.site_id END`),
    );
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(
      renewSite(`CASE WHEN NEW.country <> OLD.country OR NOT NEW.premises <@ OLD.premises OR (NEW.premises = '{}' AND OLD.premises <> '{}')
    THEN gen_random_uuid() ELSE OLD.site_id END`),
    );
  }
}
