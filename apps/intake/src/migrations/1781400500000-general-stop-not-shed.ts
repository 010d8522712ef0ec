import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const MOVES = 'UPDATE public.planned_return p';
/** What an authority chose for itself its senior officer may end anyway; an order about every authority goes along. */
const UNLESS_STOPPED = `IF EXISTS (SELECT FROM public.planned_return r JOIN public.return_revision v USING (return_id, revision)
               JOIN public.suspension_order o ON o.organisation = r.organisation AND (o.country IS NULL OR o.country = v.destination_country)
              WHERE r.return_id = of_return AND receiver IS NOT NULL AND r.state NOT IN ('arrived', 'in-follow-up')
                AND (o.ordered_role = 'monitor' OR o.source <> 'authority')
                AND NOT EXISTS (SELECT FROM public.suspension_order_end e WHERE e.suspension_order_id = o.suspension_order_id)) THEN
    RAISE EXCEPTION 'Under a general stop' USING ERRCODE = 'check_violation', CONSTRAINT = 'hand_over_under_order';
  END IF;
  ${MOVES}`;

/** An authority that a court or a monitor had stopped freed a return by handing it to another, and nobody was told. */
export class GeneralStopNotShed1781400500000 implements MigrationInterface {
  readonly name = 'GeneralStopNotShed1781400500000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('hand_over_case', MOVES, UNLESS_STOPPED));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('hand_over_case', UNLESS_STOPPED, MOVES));
  }
}
