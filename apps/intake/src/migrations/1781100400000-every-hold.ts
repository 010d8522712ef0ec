import type { MigrationInterface, QueryRunner } from 'typeorm';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const HOLDS = ['objection', 'claim', 'proceeding'];
const CHANGES: readonly Change[] = [
  ['RETURNS text', 'RETURNS text[]'],
  ['facts jsonb;', `facts jsonb; holds text[] := '{}';`],
  ...HOLDS.map((hold): Change => [`RETURN '${hold}';`, `holds := array_append(holds, '${hold}');`]),
  [`RETURN 'danger';`, `holds := array_prepend('danger', holds);`],
  ['RETURN NULL;', 'RETURN holds;'],
];

/** Whoever erases a held file must know all that holds it. Danger comes first: where one hold is shown, a claim hid it. */
export class EveryHold1781100400000 implements MigrationInterface {
  readonly name = 'EveryHold1781100400000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER FUNCTION retention_hold RENAME TO retention_holds;
${reshaped('retention_holds', CHANGES)}
CREATE FUNCTION retention_hold(of_return uuid) RETURNS text LANGUAGE sql AS 'SELECT (public.retention_holds(of_return))[1]';
REVOKE ALL ON FUNCTION retention_hold FROM PUBLIC;
GRANT EXECUTE ON FUNCTION retention_hold, retention_holds TO intake_acts;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`
DROP FUNCTION retention_hold;
${reshaped('retention_holds', undone(CHANGES))}
ALTER FUNCTION retention_holds RENAME TO retention_hold;
GRANT EXECUTE ON FUNCTION retention_hold TO intake_acts;`);
  }
}
