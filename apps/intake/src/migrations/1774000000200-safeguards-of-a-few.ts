import type { MigrationInterface, QueryRunner } from 'typeorm';

/** A quarter with one review hid every count, and still named the safeguards that stood open for that person. */
export class SafeguardsOfAFew1774000000200 implements MigrationInterface {
  readonly name = 'SafeguardsOfAFew1774000000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`UPDATE quarter_figures SET figures = jsonb_set(figures, '{safeguards}', '[]') WHERE figures -> 'reviewed' = 'null'`);
  }

  /** What was not to be told is not brought back. */
  down(): Promise<void> {
    return Promise.resolve();
  }
}
