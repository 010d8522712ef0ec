import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const BY_REQUEST = 'ON c.support_request_id = r.support_request_id';
const BY_CASE = 'USING (case_ref, support_request_id)';

/** No index finds a case by its request: all cases were read for each request that lacks a partner. */
export class WantedByIndex1769800000400 implements MigrationInterface {
  readonly name = 'WantedByIndex1769800000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('wanted_partners', BY_REQUEST, BY_CASE));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('wanted_partners', BY_CASE, BY_REQUEST));
  }
}
