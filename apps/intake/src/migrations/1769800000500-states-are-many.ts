import type { MigrationInterface, QueryRunner } from 'typeorm';

/**
 * After a first import all returns are in one state. The planner concluded that any state is found at once among the newest, and read
 * every return for each state that nobody is in. It counts from the next ANALYZE; none is run here, or a new table would be known as empty.
 */
export class StatesAreMany1769800000500 implements MigrationInterface {
  readonly name = 'StatesAreMany1769800000500';

  async up(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE planned_return ALTER state SET (n_distinct = 14)');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('ALTER TABLE planned_return ALTER state RESET (n_distinct)');
  }
}
