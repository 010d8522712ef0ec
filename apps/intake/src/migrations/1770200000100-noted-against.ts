import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

/** The newest review knows of region notes against the safeguard, and the one that the lift was signed on knew of others, or of none. */
const isNotedSince = (lift: string): string => `coalesce((
  SELECT (array_agg(n.noted ORDER BY n.version DESC))[1]
      <> coalesce((array_agg(n.noted ORDER BY n.version DESC) FILTER (WHERE n.received_at <= ${lift}.signed_at))[1], '')
    FROM (SELECT k.version, k.received_at,
                 (SELECT o ->> 'notedAgainst' FROM jsonb_array_elements(k.safeguards -> 'open') o WHERE o ->> 'code' = ${lift}.safeguard LIMIT 1) AS noted
            FROM public.risk_review k WHERE k.return_id = ${lift}.return_id AND k.revision = ${lift}.revision) n), false)`;

const SENIOR = "l.signed_role = 'senior-officer'";
const OVERTAKEN = "'overtaken', ";

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['is_validly_lifted', SENIOR, `${SENIOR} AND NOT ${isNotedSince('l')}`],
  ['case_standing', OVERTAKEN, `${OVERTAKEN}${isNotedSince('x')} OR `],
  ['supported_standing', OVERTAKEN, `${OVERTAKEN}${isNotedSince('x')} OR `],
] as const;

/** While nobody knows the region, or where she was recruited, SG-09 stays a question whatever an analyst finds: its lift outlived the finding. */
export class NotedAgainst1770200000100 implements MigrationInterface {
  readonly name = 'NotedAgainst1770200000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join(''));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join(''));
  }
}
