import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** As `LATEST_ARRIVAL_HOURS`. */
const LATEST: Change[] = [["interval '72 hours'", "interval '144 hours'"]];

/** A family was halted for the silence of somebody who was diverted and on schedule, and so not again when she failed to arrive. */
export class AwaitedAfterDiversion1781800300000 implements MigrationInterface {
  readonly name = 'AwaitedAfterDiversion1781800300000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('hold_for_whereabouts', LATEST));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('hold_for_whereabouts', undone(LATEST)));
  }
}
