import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const EVER = 'e.issuer_user = NEW.confirmed_by';
const STANDING = `${EVER}
                    AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = e.return_id AND x.evidence_id = e.evidence_id)`;

/** The author of an EV-01 that was taken back may decide, and was offered the re-confirmation, which the guard alone refused. */
export class AssessmentTakenBack1781800100000 implements MigrationInterface {
  readonly name = 'AssessmentTakenBack1781800100000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('refuse_uncleared_approval', EVER, STANDING));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('refuse_uncleared_approval', STANDING, EVER));
  }
}
