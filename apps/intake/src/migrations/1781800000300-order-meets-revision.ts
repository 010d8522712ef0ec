import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const FUNCTIONS = ['touch_returns_of_order', 'wake_returns_of_order'];
const BEFORE = '.country = v.destination_country';
const NOW = `${BEFORE} OR v.return_id IS NULL`;

/** A statement that waited for the lock of a return does not see the revision that it got meanwhile, and took it to lead nowhere. */
export class OrderMeetsRevision1781800000300 implements MigrationInterface {
  readonly name = 'OrderMeetsRevision1781800000300';

  async up(db: QueryRunner): Promise<void> {
    for (const name of FUNCTIONS) await db.query(inFunction(name, BEFORE, NOW));
  }

  async down(db: QueryRunner): Promise<void> {
    for (const name of FUNCTIONS) await db.query(inFunction(name, NOW, BEFORE));
  }
}
