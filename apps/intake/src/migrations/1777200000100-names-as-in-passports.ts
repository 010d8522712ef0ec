import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Who was refused under her Cyrillic name was not known by the spelling of her passport. Which names are Cyrillic is sealed: all are opened. */
export class NamesAsInPassports1777200000100 implements MigrationInterface {
  readonly name = 'NamesAsInPassports1777200000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;
INSERT INTO person_to_index SELECT person_ref FROM person_identity ON CONFLICT DO NOTHING;`);
  }

  /** Tokens are only added to. */
  down(): Promise<void> {
    return Promise.resolve();
  }
}
