import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Marks the profiles that may date from when one analyst was enough. A new version takes the rulebook: the next start makes it. */
export class UnconfirmedOnce1779200000200 implements MigrationInterface {
  readonly name = 'UnconfirmedOnce1779200000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE country_profile ADD may_hold_unconfirmed boolean NOT NULL DEFAULT false;
UPDATE country_profile SET may_hold_unconfirmed = true
  WHERE country IN (SELECT country FROM flag_entry WHERE waits UNION SELECT country FROM region_note WHERE waits)`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE country_profile DROP may_hold_unconfirmed');
  }
}
