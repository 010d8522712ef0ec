import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Whoever was shown out of a case kept the link by which they sign records for it. */
export class LinksOfWhoIsOut1780600000100 implements MigrationInterface {
  readonly name = 'LinksOfWhoIsOut1780600000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE evidence_request ADD shown_out boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN evidence_request.shown_out IS 'Ended because the access of somebody who issues in this role has ended';
GRANT UPDATE (shown_out) ON evidence_request TO intake_acts;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE evidence_request DROP shown_out');
  }
}
