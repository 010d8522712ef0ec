import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const APPEAL = "facts ->> 'appealStatus' = 'pending'";
const BEFORE_A_COURT = `${APPEAL} OR facts ->> 'interimMeasure' = 'yes' OR facts ->> 'asylumStatus' IN ('pending', 'appeal-pending')
     OR facts ->> 'identificationChallenge' IN ('review-pending', 'court-pending')`;
/** What is left of an erased case says nobody's age. */
const UNRELATED = "p - 'relation'";
const AGELESS = `${UNRELATED} - 'countsAsChild'`;
const DECIDED = 'WHERE s.return_id = of_return AND';
const WITH_GUARDIAN = `${DECIDED} (s.guardian_heard OR ((public.current_review(of_return)).child OR (public.current_review(other)).child) IS FALSE) AND`;

/**
 * A file was erased a year after its closing while an asylum claim or a court's order was on record. A separation decided between adults
 * held when one of them turned out to be a child, and no guardian was ever heard. And a row that said something else than when it was
 * imported passed as "on file already".
 */
export class HeldAndHeard1769900000500 implements MigrationInterface {
  readonly name = 'HeldAndHeard1769900000500';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
${inFunction('retention_hold', APPEAL, BEFORE_A_COURT)}
-- Earlier decisions were refused without the guardian wherever a child was known of: they stand.
ALTER TABLE family_separation ADD guardian_heard boolean NOT NULL DEFAULT true;
ALTER TABLE family_separation ALTER guardian_heard SET DEFAULT false;
${inFunction('is_separated_from', DECIDED, WITH_GUARDIAN)}
${inFunction('unlink_case', UNRELATED, AGELESS)}
ALTER TABLE external_reference ADD row_digest text;
COMMENT ON COLUMN external_reference.row_digest IS 'Keyed digest of the row that was imported under this number';`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE external_reference DROP row_digest;
${inFunction('unlink_case', AGELESS, UNRELATED)}
${inFunction('is_separated_from', WITH_GUARDIAN, DECIDED)}
ALTER TABLE family_separation DROP guardian_heard;
${inFunction('retention_hold', BEFORE_A_COURT, APPEAL)}`);
  }
}
