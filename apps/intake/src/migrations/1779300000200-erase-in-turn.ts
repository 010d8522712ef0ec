import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const LOCKS_ITS_FILE = '-- The lock lasts while the same transaction erases.';
const IN_TURN = `PERFORM pg_advisory_xact_lock(hashtext('erasure'));
  ${LOCKS_ITS_FILE}`;

/** An erasure locks its file and then links her other ones: two replicas that erased one each waited for one another. */
export class EraseInTurn1779300000200 implements MigrationInterface {
  readonly name = 'EraseInTurn1779300000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('lapse_erasure', LOCKS_ITS_FILE, IN_TURN));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('lapse_erasure', IN_TURN, LOCKS_ITS_FILE));
  }
}
