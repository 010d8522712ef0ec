import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A promise stood unasked when its places, its service or the person were no longer those it was given for. */
export class PromisesInDoubt1780700000100 implements MigrationInterface {
  readonly name = 'PromisesInDoubt1780700000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE confirmation ADD in_doubt boolean NOT NULL DEFAULT false, ADD short_of uuid[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN confirmation.in_doubt IS 'Nobody leaves on it until its partner says that it still stands';
COMMENT ON COLUMN confirmation.short_of IS 'Services of which it holds places that may not be there';
DROP INDEX confirmation_awaits_word;
CREATE INDEX confirmation_awaits_word ON confirmation (case_ref, partner_id)
  WHERE state IN ('awaiting-call-back', 'moved') OR (state = 'standing' AND in_doubt);`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP INDEX confirmation_awaits_word;
CREATE INDEX confirmation_awaits_word ON confirmation (case_ref, partner_id)
  WHERE state IN ('awaiting-call-back', 'moved');
ALTER TABLE confirmation DROP in_doubt, DROP short_of;`);
  }
}
