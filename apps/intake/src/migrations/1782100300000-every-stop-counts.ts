import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const CHANGES: Change[] = [['json_agg(DISTINCT x.cause)', 'json_agg(x.cause ORDER BY x.cause)']];

/** A case stood alike after one report of danger and after two, so the second called nobody. */
export class EveryStopCounts1782100300000 implements MigrationInterface {
  readonly name = 'EveryStopCounts1782100300000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('standing_acts', CHANGES));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('standing_acts', undone(CHANGES)));
  }
}
