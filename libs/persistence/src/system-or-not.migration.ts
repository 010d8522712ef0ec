import type { MigrationInterface, QueryRunner } from 'typeorm';

const IS_SYSTEM = `current_setting('app.organisation', true) = 'system' AND current_setting('app.roles', true) = 'system'`;
const answering = (answer: string): string =>
  `CREATE OR REPLACE FUNCTION acts_for_the_system() RETURNS boolean LANGUAGE sql STABLE AS $$\n  SELECT ${answer} $$`;

/** On a connection that never had a context the answer was null, which `IF NOT acts_for_the_system()` lets pass. */
export class SystemOrNot1781700600000 implements MigrationInterface {
  readonly name = 'SystemOrNot1781700600000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(answering(`coalesce(${IS_SYSTEM}, false)`));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(answering(IS_SYSTEM));
  }
}
