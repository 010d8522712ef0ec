import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const ON_THE_WAY = 'WHERE r.journey_ends_at > at';
const BEFORE = `${ON_THE_WAY} AND r.departed_at <= at`;

/** A departure may be dated some minutes ahead, and closes the case at once: an event in those minutes meets her too (AL-08). */
export class DepartedAhead1781800000200 implements MigrationInterface {
  readonly name = 'DepartedAhead1781800000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('returns_met_in', BEFORE, ON_THE_WAY));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('returns_met_in', ON_THE_WAY, BEFORE));
  }
}
