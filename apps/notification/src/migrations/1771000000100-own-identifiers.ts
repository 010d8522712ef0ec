import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface } from 'typeorm';

const ROLES = `FROM unnest(`;
const BY_ACCOUNT = `|| array_agg(role || '@' || left(encode(sha256(convert_to(current_setting('app.user_id', true), 'UTF8')), 'hex'), 16))
           FILTER (WHERE role = 'identifier')
    ${ROLES}`;

/**
 * That somebody is missing, or was harmed after her return, went to the identifiers of every organisation. It is for those of the case's
 * authority; intake says anew who was let in.
 */
export class OwnIdentifiers1771000000100 implements MigrationInterface {
  readonly name = 'OwnIdentifiers1771000000100';

  async up(db: { query(sql: string): Promise<unknown> }): Promise<void> {
    await db.query(`${inFunction('own_tags', ROLES, BY_ACCOUNT)}
UPDATE alert a SET storm_key = CASE WHEN a.is_group THEN a.storm_key END, audience = (
    SELECT jsonb_agg(CASE WHEN e.entry = '{"role":"identifier"}' THEN e.entry || jsonb_build_object('organisation', a.authority) ELSE e.entry END
                     ORDER BY e.place)
      FROM jsonb_array_elements(a.audience) WITH ORDINALITY AS e (entry, place))
 WHERE a.audience @> '[{"role":"identifier"}]' AND a.authority IS NOT NULL;
UPDATE alert_audience x SET tag = 'identifier@' || a.authority FROM alert a
 WHERE x.tag = 'identifier' AND a.alert_id = x.alert_id AND a.authority IS NOT NULL;`);
  }

  async down(db: { query(sql: string): Promise<unknown> }): Promise<void> {
    await db.query(inFunction('own_tags', BY_ACCOUNT, ROLES));
  }
}
