import type { MigrationInterface, QueryRunner } from 'typeorm';

const policy = (still: string): string => `ALTER POLICY review_input_seen ON review_input USING (
  ((SELECT has_role('monitor', 'auditor')) AND authority <> (SELECT own_organisation()))
  OR (authority = (SELECT own_organisation()) AND (SELECT has_role('officer', 'senior-officer'))${still}))`;

/** An authority that had handed a case over went on reading its reviews, with all facts. And a revision made abroad opened a case for good. */
export class HandedOver1769900000100 implements MigrationInterface {
  readonly name = 'HandedOver1769900000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE FUNCTION is_own_case(of_case uuid) RETURNS boolean LANGUAGE plpgsql STABLE SECURITY DEFINER COST 1000 SET search_path = public, pg_temp AS $$
  BEGIN RETURN EXISTS (SELECT FROM public.reviewed_return r WHERE r.case_ref = of_case AND r.authority = public.own_organisation()); END $$;
REVOKE ALL ON FUNCTION is_own_case FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_own_case TO country_risk_app;
${policy(' AND is_own_case(case_ref)')};
UPDATE reviewed_return SET closed_at_revision = 2147483647 WHERE departed_at IS NOT NULL`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${policy('')}; DROP FUNCTION is_own_case`);
  }
}
