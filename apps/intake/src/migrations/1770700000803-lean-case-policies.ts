import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Who reads a case, with every setting read `as` given. */
const policies = (as: (expression: string) => string, ofAuthority: string): string => `
ALTER POLICY planned_return_read ON planned_return USING (
  organisation = ${as("current_setting('app.organisation', true)")} AND ${as(ofAuthority)}
  OR submitted_at IS NOT NULL AND (
    ${as("app_has_role('monitor')")} AND NOT organisation = ${as("current_setting('app.organisation', true)")} OR is_involved(return_id)));
ALTER POLICY planned_return_linked ON planned_return USING (
  ${as("current_setting('app.user_id', true) LIKE 'link|%'")} AND is_linked(return_id));`;

const AUTHORITY = ['officer', 'senior-officer', 'identifier', 'dpo'];

/**
 * Whoever reads a case reads what belongs to it, so these policies are part of every table that a statement names. Each of their five
 * sub-selects was a plan of its own there, set up anew for every execution: 305 in `case_standing`. Nobody sees more or less by this.
 */
export class LeanCasePolicies1770700000803 implements MigrationInterface {
  readonly name = 'LeanCasePolicies1770700000803';

  async up(db: QueryRunner): Promise<void> {
    await db.query(
      policies((expression) => expression, `string_to_array(current_setting('app.roles', true), ',') && '{${AUTHORITY.join(',')}}'`),
    );
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(policies((expression) => `(SELECT ${expression})`, AUTHORITY.map((role) => `app_has_role('${role}')`).join(' OR ')));
  }
}
