import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A new passport in one correction and a like name in the next made her somebody else, with all her papers. */
export class FormerNumbers1779000000100 implements MigrationInterface {
  readonly name = 'FormerNumbers1779000000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE person_identity ADD former_numbers bytea;
COMMENT ON COLUMN person_identity.former_numbers IS 'Numbers and documents that corrections took off this file; sealed with the key of the person'`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`ALTER TABLE person_identity DROP former_numbers`);
  }
}
