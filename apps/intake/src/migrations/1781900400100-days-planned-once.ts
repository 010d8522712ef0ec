import type { MigrationInterface, QueryRunner } from 'typeorm';

/** What the one statement of each function stands between in PL/pgSQL. */
const FUNCTIONS = [
  ['calendar_of', 'BEGIN', 'INTO time_zone, weekend, holidays; END'],
  ['was_represented', 'BEGIN RETURN (', '); END'],
] as const;

/** `body` is SQL over `prosrc`, the body so far. */
const rewritten = (name: string, language: string, body: string): string => `
DO $rewrite$
BEGIN
  EXECUTE (SELECT regexp_replace(replace(pg_get_functiondef(oid), prosrc, ${body}), 'LANGUAGE \\w+', 'LANGUAGE ${language}')
             FROM pg_proc WHERE oid = '${name}'::regproc);
END $rewrite$;`;

/** An SQL function with its owner's rights is read and planned at every call, and every look at a departure calls these several times. */
export class DaysPlannedOnce1781900400100 implements MigrationInterface {
  readonly name = 'DaysPlannedOnce1781900400100';

  async up(db: QueryRunner): Promise<void> {
    for (const [name, begins, ends] of FUNCTIONS)
      await db.query(`${rewritten(name, 'plpgsql', `'${begins}' || prosrc || '${ends}'`)}
ALTER FUNCTION ${name} SET plan_cache_mode = force_generic_plan;`);
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, begins, ends] of FUNCTIONS)
      await db.query(`${rewritten(name, 'sql', `left(right(prosrc, -${begins.length}), -${ends.length})`)}
ALTER FUNCTION ${name} RESET plan_cache_mode;`);
  }
}
