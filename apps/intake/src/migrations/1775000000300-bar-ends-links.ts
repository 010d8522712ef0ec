import type { MigrationInterface, QueryRunner } from 'typeorm';

const RIGHTS =
  'SELECT (evidence_request_id, return_id, issuer_role, asked_at, answered_at, ended_at), UPDATE (ended_at) ON evidence_request';

/** A partner that was kept from a case went on holding its link to it. Whoever hears of the bar may end such a request, and no more. */
export class BarEndsLinks1775000000300 implements MigrationInterface {
  readonly name = 'BarEndsLinks1775000000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE POLICY evidence_request_barred ON evidence_request TO intake_projections
  USING (issuer_role = 'partner') WITH CHECK (ended_at IS NOT NULL);
GRANT ${RIGHTS} TO intake_projections;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`REVOKE ${RIGHTS} FROM intake_projections; DROP POLICY evidence_request_barred ON evidence_request;`);
  }
}
