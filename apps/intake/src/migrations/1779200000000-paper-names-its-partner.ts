import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const NO_CROWD = "IF alike >= crowd THEN RETURN 'facts'; END IF;";
const WITHOUT_PARTNER = `${NO_CROWD}
  UPDATE public.evidence SET issuer_partner_id = NULL WHERE return_id = of_return AND issuer_partner_id IS NOT NULL;`;

/** A partner that had promised nothing could be suspended, and its word that her family is safe went on counting (ADR 0042). */
export class PaperNamesItsPartner1779200000000 implements MigrationInterface {
  readonly name = 'PaperNamesItsPartner1779200000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE evidence ADD issuer_partner_id uuid CONSTRAINT evidence_issuer_partner CHECK (issuer_partner_id IS NULL OR issuer_role = 'partner');
CREATE INDEX evidence_of_partner ON evidence (issuer_partner_id) WHERE issuer_partner_id IS NOT NULL;
${inFunction('unlink_case', NO_CROWD, WITHOUT_PARTNER)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('unlink_case', WITHOUT_PARTNER, NO_CROWD)}
ALTER TABLE evidence DROP issuer_partner_id;`);
  }
}
