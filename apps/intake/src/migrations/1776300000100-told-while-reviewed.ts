import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const SUSPENDED = 'RETURN EXISTS (SELECT FROM public.approval a JOIN';
const OR_NOT_CARRIED_YET = `RETURN EXISTS (SELECT FROM public.return_revision v
                  WHERE v.return_id = of_return AND v.revision > of_revision AND v.recorded_at < at
                    AND NOT EXISTS (SELECT FROM public.approval b LEFT JOIN public.act t USING (return_id, act_id)
                                     WHERE b.return_id = of_return AND b.revision >= v.revision AND coalesce(t.recorded_at, b.recorded_at) <= at))
      OR EXISTS (SELECT FROM public.approval a JOIN`;

/** While an approval waits for the review of an addition its letter is that of a hold, without reasons or last day, yet handing it over started T-08. */
export class ToldWhileReviewed1776300000100 implements MigrationInterface {
  readonly name = 'ToldWhileReviewed1776300000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('was_on_hold', SUSPENDED, OR_NOT_CARRIED_YET));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('was_on_hold', OR_NOT_CARRIED_YET, SUSPENDED));
  }
}
