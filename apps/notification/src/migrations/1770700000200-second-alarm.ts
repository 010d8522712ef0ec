import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const REDUCES = 'UPDATE public.alert SET country = NULL,';
const FORGETS = `UPDATE public.alert SET said_again = NULL WHERE case_ref = ANY (refs) AND said_again IS NOT NULL;
    ${REDUCES}`;

/**
 * A second alarm that overtook the clearing of the first was swallowed by it. What it said is kept until the clearing shows that it was one.
 * The index finds those that lie swallowed already, and the service raises them: only it can tell anybody.
 */
export class SecondAlarm1770700000200 implements MigrationInterface {
  readonly name = 'SecondAlarm1770700000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE alert ADD said_again jsonb;
CREATE INDEX alert_raised_again ON alert (dedupe_key) WHERE state <> 'closed' AND still_at > raised_at;
${inFunction('reduce_alerts', REDUCES, FORGETS)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('reduce_alerts', FORGETS, REDUCES)}
DROP INDEX alert_raised_again;
ALTER TABLE alert DROP said_again;`);
  }
}
