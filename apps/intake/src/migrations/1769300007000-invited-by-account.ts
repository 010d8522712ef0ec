import type { MigrationInterface } from 'typeorm';

/** A `return.invited` with the accounts of these roles, for every case that anybody was ever invited to. */
export const sayWhoIsInvited = (roles: string): string => `
WITH said AS MATERIALIZED (
  SELECT gen_random_uuid() AS id, p.case_ref, to_char(clock_timestamp() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"') AS at,
         ARRAY(SELECT jsonb_build_object('role', i.role, 'account', i.account) FROM invited_accounts(ARRAY[p.case_ref]) i
                WHERE i.role IN (${roles}) ORDER BY i.role = 'identifier', i.role, i.account LIMIT 100) AS invited
    FROM planned_return p WHERE EXISTS (SELECT FROM case_access a WHERE a.return_id = p.return_id))
INSERT INTO outbox (outbox_id, exchange, routing_key, headers, body, leased_until)
SELECT id, 'safeguard.events', 'return.invited',
       jsonb_build_object('cloudEvents:specversion', '1.0', 'cloudEvents:id', id, 'cloudEvents:type', 'return.invited',
         'cloudEvents:source', '/safeguard/intake', 'cloudEvents:subject', case_ref, 'cloudEvents:time', at,
         'cloudEvents:dataschema', 'urn:safeguard:message:return.invited:1'),
       convert_to(jsonb_build_object('caseRef', case_ref, 'invited', to_jsonb(invited), 'at', at)::text, 'UTF8'), clock_timestamp()
  FROM said`;

/**
 * Alerts are for the accounts that were invited, no longer for everybody of their role and organisation. Says of every case that anybody was
 * ever invited to who is invited now.
 */
export class InvitedByAccount1769300007000 implements MigrationInterface {
  readonly name = 'InvitedByAccount1769300007000';

  async up(db: { query(sql: string): Promise<unknown> }): Promise<void> {
    await db.query(sayWhoIsInvited(`'representative', 'guardian', 'counsellor'`));
  }

  down(): Promise<void> {
    return Promise.resolve();
  }
}
