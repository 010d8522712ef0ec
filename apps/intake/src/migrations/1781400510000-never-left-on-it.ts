import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const RECORDED = 'x.approval_id = a.approval_id';
const NOT_RETRACTED = `${RECORDED} AND NOT public.is_retracted(of_return, x.act_id)`;

/** One signature answers a refusal or a question where she has left on it. A departure that was taken back counted too. */
export class NeverLeftOnIt1781400510000 implements MigrationInterface {
  readonly name = 'NeverLeftOnIt1781400510000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('is_approved_after', RECORDED, NOT_RETRACTED));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('is_approved_after', NOT_RETRACTED, RECORDED));
  }
}
