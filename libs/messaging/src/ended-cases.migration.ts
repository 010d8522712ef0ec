import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Every round looks for what may be forgotten of `erased_case`, and read everybody who was ever erased for it. */
export class EndedCases1769800000300 implements MigrationInterface {
  readonly name = 'EndedCases1769800000300';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`CREATE INDEX erased_case_ended ON erased_case (reduced_at) WHERE left_of_case = 'nothing'`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query('DROP INDEX erased_case_ended');
  }
}
