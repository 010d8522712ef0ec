import type { MigrationInterface, QueryRunner } from 'typeorm';

/** What waited for a partner's contact on duty was found by the address: once the contact was replaced, a bar no longer stopped it. */
export class CalledAs1770700000203 implements MigrationInterface {
  readonly name = 'CalledAs1770700000203';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE delivery ADD called_as jsonb;
-- Whoever was replaced already may have been called for anybody whom the alert is for.
UPDATE delivery d SET called_as = coalesce(
    (SELECT jsonb_agg(jsonb_build_object('role', c.role, 'organisation', c.organisation)) FROM duty_contact c WHERE c.address = d.address),
    (SELECT a.audience FROM alert a WHERE a.alert_id = (d.content ->> 'alertId')::uuid))
 WHERE d.state = 'pending' AND d.recipient = d.channel || ':' || d.address;
DELETE FROM delivery d USING case_bar b
 WHERE d.state = 'pending' AND lower(d.content ->> 'caseRef') = b.case_ref::text
   AND EXISTS (SELECT FROM jsonb_to_recordset(d.called_as) AS c (role text, organisation text)
                WHERE c.organisation = ANY (b.organisations) AND c.role IN ('partner-coordinator', 'partner-caseworker', 'leg-contact'));`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`ALTER TABLE delivery DROP called_as`);
  }
}
