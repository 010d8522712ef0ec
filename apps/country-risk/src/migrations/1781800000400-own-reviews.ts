import type { MigrationInterface, QueryRunner } from 'typeorm';

/** An open return may hold a verdict that was another's, and its signature is of a former format: each is reviewed again by itself. */
export class OwnReviews1781800000400 implements MigrationInterface {
  readonly name = 'OwnReviews1781800000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(
      `UPDATE reviewed_return SET due_on = least(due_on, (now() AT TIME ZONE 'UTC')::date) WHERE is_open AND review_id IS NOT NULL`,
    );
  }

  async down(): Promise<void> {
    // A review that is made early does no harm.
  }
}
