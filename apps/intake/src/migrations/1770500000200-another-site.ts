import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

/** Who keeps the service `s.code` open, and for housing where. A site that is not known is the same as no known one. */
const keeper = (of: string): string => `concat(${of}.partner_id, CASE WHEN s.code = ANY ('{SV-03,SV-04,SV-12}') THEN ${of}.site_id END)`;

/** What stood in `taken_over`, and what stands there now. */
const CHANGES = [
  ['n.partner_id = ANY (keeping.partners)', `${keeper('n')} = ANY (keeping.keepers)`],
  ['array_agg(n.partner_id) AS partners', `array_agg(${keeper('n')}) AS keepers`],
  ['c.partner_id <> ALL (keeping.partners)', `${keeper('c')} <> ALL (keeping.keepers)`],
] as const;

/** A re-confirmation restored an approval although the same partner now housed the person somewhere else. */
export class AnotherSite1770500000200 implements MigrationInterface {
  readonly name = 'AnotherSite1770500000200';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE support_confirmation ADD site_id uuid;
GRANT UPDATE (site_id) ON support_confirmation TO intake_projections;
COMMENT ON COLUMN support_confirmation.site_id IS 'Tells one place to live from another, and not where it is. Null where it houses nobody, or was first heard without one';
${CHANGES.map(([before, now]) => inFunction('taken_over', before, now)).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([before, now]) => inFunction('taken_over', now, before)).join('')}
ALTER TABLE support_confirmation DROP site_id;`);
  }
}
