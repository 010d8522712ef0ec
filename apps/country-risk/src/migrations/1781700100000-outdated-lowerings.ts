import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A lowering falls for good with its figures. The next start marks those that lie idle, and puts ended doubts back into profiles. */
export class OutdatedLowerings1781700100000 implements MigrationInterface {
  readonly name = 'OutdatedLowerings1781700100000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE region_override ADD outdated_at timestamptz,
  ADD CONSTRAINT region_override_confirmed CHECK ((confirmed_at IS NULL) = (confirmed_by IS NULL));
UPDATE country_profile SET may_hold_unconfirmed = true WHERE country IN (
  SELECT country FROM region_override WHERE effect = 'lower' AND ended_at IS NULL
  UNION SELECT country FROM flag_entry WHERE flag = 'regionAffected' AND value = 'unknown' AND ended_at IS NOT NULL)`);
  }

  /** Without its mark an outdated one would count again: it waits for a second analyst. */
  async down(db: QueryRunner): Promise<void> {
    await db.query(`
UPDATE region_override SET confirmed_at = NULL, confirmed_by = NULL WHERE outdated_at IS NOT NULL AND ended_at IS NULL;
ALTER TABLE region_override DROP outdated_at, DROP CONSTRAINT region_override_confirmed`);
  }
}
