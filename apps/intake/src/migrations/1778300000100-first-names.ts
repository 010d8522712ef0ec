import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A correction was compared with the name before it alone: by splitting, swapping and joining, Lina became Nila and kept her papers. */
export class FirstNames1778300000100 implements MigrationInterface {
  readonly name = 'FirstNames1778300000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE person_identity ADD first_names bytea;
COMMENT ON COLUMN person_identity.first_names IS 'What she was first called on this file, where that was corrected since; sealed with the key of the person'`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE person_identity DROP first_names');
  }
}
