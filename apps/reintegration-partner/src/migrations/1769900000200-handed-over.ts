import type { MigrationInterface, QueryRunner } from 'typeorm';

const policy = (still: string): string => `ALTER POLICY support_request_seen ON support_request USING (
  (authority = (SELECT own_organisation()) AND (SELECT has_role('officer', 'senior-officer'))${still})
  OR ((SELECT has_role('monitor')) AND authority <> (SELECT own_organisation()))
  OR ((SELECT has_role('partner-coordinator', 'partner-caseworker', 'partner-liaison')) AND was_offered(support_request_id, case_ref)))`;

/** An authority that had handed a case over went on reading what the person needs, and why. */
export class HandedOver1769900000200 implements MigrationInterface {
  readonly name = 'HandedOver1769900000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(policy(' AND sees_case(case_ref)'));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(policy(''));
  }
}
