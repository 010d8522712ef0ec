import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const WHOSE = `'partnerId', x.partner_id,`;
const AND_HOW_REACHED = `${WHOSE} 'byLiaison', x.by_liaison,`;
const inBoth = (from: string, to: string): string =>
  ['case_standing', 'supported_standing'].map((name) => inFunction(name, from, to)).join('\n');

/** That an approval fell or a consent was taken back was told to the coordinator of a partner that has none: nobody telephoned it. */
export class ThroughLiaisons1770700000700 implements MigrationInterface {
  readonly name = 'ThroughLiaisons1770700000700';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE support_confirmation ADD by_liaison boolean;
GRANT UPDATE (by_liaison) ON support_confirmation TO intake_projections;
COMMENT ON COLUMN support_confirmation.by_liaison IS 'The partner has no account, and hears through a liaison; null: it was not said';
${inBoth(WHOSE, AND_HOW_REACHED)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inBoth(AND_HOW_REACHED, WHOSE)}
ALTER TABLE support_confirmation DROP by_liaison;`);
  }
}
