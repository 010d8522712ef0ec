import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The officer saw a request as taken back, and not that an honest partner has to be asked anew. */
export class WhyLinksEnded1776100000200 implements MigrationInterface {
  readonly name = 'WhyLinksEnded1776100000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE evidence_request ADD partner_out boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN evidence_request.partner_out IS 'Ended because a partner, this one or another, must keep away from the case';
GRANT UPDATE (partner_out) ON evidence_request TO intake_projections;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE evidence_request DROP partner_out');
  }
}
