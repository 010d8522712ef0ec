import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const REDUCES = "IF left_of_case = 'facts' THEN";
const FORGETS = `DELETE FROM public.partner_word WHERE case_ref = ANY (refs);
  ${REDUCES}`;

/** Who spoke for a partner, and of which hour, was kept by the audit log alone, which no erasure reaches (ADR 0038). */
export class PartnerWords1781500200000 implements MigrationInterface {
  readonly name = 'PartnerWords1781500200000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE partner_word (
  partner_word_id uuid PRIMARY KEY,
  case_ref uuid NOT NULL REFERENCES support_case ON DELETE CASCADE,
  action text NOT NULL,
  said jsonb NOT NULL
);
CREATE INDEX partner_word_of_case ON partner_word (case_ref);
ALTER TABLE partner_word ENABLE ROW LEVEL SECURITY;
CREATE POLICY partner_word_system ON partner_word USING ((SELECT acts_for_the_system()));
GRANT SELECT, INSERT ON partner_word TO reintegration_partner_app;
${inFunction('reduce_support', REDUCES, FORGETS)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('reduce_support', FORGETS, REDUCES)}
DROP TABLE partner_word;`);
  }
}
