import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A failed look opens G-11: like a stop, it waits for an approval that is being written, and suspends one that stands (ruling 19). */
export class FailedLookSuspends1781800000100 implements MigrationInterface {
  readonly name = 'FailedLookSuspends1781800000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`CREATE TRIGGER recheck_touches_insert AFTER INSERT ON recheck REFERENCING NEW TABLE AS changed
      FOR EACH ROW WHEN (NEW.outcome = 'fails') EXECUTE FUNCTION touch_returns()`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP TRIGGER recheck_touches_insert ON recheck');
  }
}
