import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const BEFORE = 'ELSIF r.outcome_digest IS DISTINCT FROM a.outcome_digest';
const NOW = `${BEFORE} OR EXISTS (
      SELECT FROM public.approval c JOIN public.risk_review signed USING (return_id, review_id)
        JOIN public.risk_review later ON later.return_id = c.return_id AND later.revision = c.revision AND later.version > signed.version
       WHERE c.return_id = a.return_id AND c.seq >= origin.seq AND c.revision = a.revision AND later.outcome_digest <> a.outcome_digest)`;

/** Another outcome suspends an approval also when the review that restores the old one is heard of with it, or before it. */
export class OvertakenOutcome1781800000200 implements MigrationInterface {
  readonly name = 'OvertakenOutcome1781800000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('settle_approvals', BEFORE, NOW));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('settle_approvals', NOW, BEFORE));
  }
}
