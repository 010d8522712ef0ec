import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * A partner that the person names as linked to her traffickers could be kept from her case by nobody but itself (domain reference 8.4); and a
 * shelter for women was reserved for her husband too.
 */
export class NotForHer1770300000100 implements MigrationInterface {
  readonly name = 'NotForHer1770300000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE support_case ADD barred_partners uuid[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN support_case.barred_partners IS 'Here and not with the offer, which its partner reads: it must not learn that it was named';
ALTER TABLE support_request ADD companion_genders text[] NOT NULL DEFAULT '{}';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE support_case DROP barred_partners; ALTER TABLE support_request DROP companion_genders');
  }
}
