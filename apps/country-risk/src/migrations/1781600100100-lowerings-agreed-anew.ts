import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * A lowering to high may have been entered where the figures said no worse, and would hide a war: it waits for a second analyst again.
 * The next start makes new versions of these profiles, and of those that hold a withdrawn word that a place was spared.
 */
export class LoweringsAgreedAnew1781600100100 implements MigrationInterface {
  readonly name = 'LoweringsAgreedAnew1781600100100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
WITH waiting AS (
  UPDATE region_override SET confirmed_at = NULL, confirmed_by = NULL
   WHERE effect = 'lower' AND level = 'high' AND confirmed_at IS NOT NULL AND ended_at IS NULL AND until_day >= (now() AT TIME ZONE 'UTC')::date
  RETURNING country)
UPDATE country_profile SET may_hold_unconfirmed = true WHERE country IN (
  SELECT country FROM waiting UNION SELECT country FROM flag_entry WHERE flag = 'regionAffected' AND value = 'no' AND ended_at IS NOT NULL)`);
  }

  /** Only an analyst agrees again. */
  down(): Promise<void> {
    return Promise.resolve();
  }
}
