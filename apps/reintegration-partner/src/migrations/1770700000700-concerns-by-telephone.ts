import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OF_A_PARTNER = `OR (has_role('partner-coordinator', 'partner-caseworker')`;
/** Row-level security shows a liaison the promises of partners without an account, and those of an employer. */
const OR_OF_A_LIAISON = `OR (has_role('partner-liaison') AND EXISTS (SELECT FROM confirmation c
      WHERE c.case_ref = of_case AND (c.said_by IS NOT NULL OR c.organisation <> own_organisation())))
    ${OF_A_PARTNER}`;

/** A shelter without an account that did not lead had no way to say that somebody is in danger. */
export class ConcernsByTelephone1770700000700 implements MigrationInterface {
  readonly name = 'ConcernsByTelephone1770700000700';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('follows', OF_A_PARTNER, OR_OF_A_LIAISON));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('follows', OR_OF_A_LIAISON, OF_A_PARTNER));
  }
}
