import type { MigrationInterface, QueryRunner } from 'typeorm';

const SALTED = ['facts', 'persons', 'window_earliest', 'window_latest'];

const endsSalt = (columns: readonly string[]): string => `
CREATE OR REPLACE TRIGGER return_revision_salt BEFORE UPDATE ON return_revision FOR EACH ROW
  WHEN (${columns.map((column) => `OLD.${column} IS DISTINCT FROM NEW.${column}`).join(' OR ')}) EXECUTE FUNCTION end_salt()`;

/** The digest in the audit log covers places of risk. They are erased also where the facts stay, and with the salt they could be guessed. */
export class SaltGoesWithPlaces1780600000200 implements MigrationInterface {
  readonly name = 'SaltGoesWithPlaces1780600000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(endsSalt([...SALTED, 'excluded_places']));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(endsSalt(SALTED));
  }
}
