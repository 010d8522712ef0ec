import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const MAY_BOARD = 'public.may_board(other.return_id, departed_at)';
/** `may_board` knows no journey; those who ask it do. */
const AND_IS_AWAITED = `${MAY_BOARD} AND public.hour_obstacles(other.return_id, j.journey_id) = '{}'`;
const ASKING = ['journey_obstacles', 'waits_for_family'];

/** The database let a child leave ahead of a mother whose partner had not accepted the hour of arrival (G-14). */
export class HoursOfTheOthers1770600000500 implements MigrationInterface {
  readonly name = 'HoursOfTheOthers1770600000500';

  async up(db: QueryRunner): Promise<void> {
    for (const name of ASKING) await db.query(inFunction(name, MAY_BOARD, AND_IS_AWAITED));
  }

  async down(db: QueryRunner): Promise<void> {
    for (const name of ASKING) await db.query(inFunction(name, AND_IS_AWAITED, MAY_BOARD));
  }
}
