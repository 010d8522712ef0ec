import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A name in Tifinagh or Adlam had no tokens, and who was refused as Olga was not known as Olha. */
export class NamesInOtherSpellings1778300000200 implements MigrationInterface {
  readonly name = 'NamesInOtherSpellings1778300000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;
INSERT INTO person_to_index SELECT person_ref FROM person_identity ON CONFLICT DO NOTHING;`);
  }

  /** Tokens are only added to. */
  down(): Promise<void> {
    return Promise.resolve();
  }
}
