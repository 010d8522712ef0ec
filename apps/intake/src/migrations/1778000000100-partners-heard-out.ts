import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const DECLINES = 'DELETE FROM public.support_decline WHERE return_id = of_return;';
const AND_THESE = `${DECLINES}
  DELETE FROM public.partner_heard_out WHERE return_id = of_return;`;
const LOGGED = '), logged AS (';
const NOTED = `), noted AS (
    UPDATE public.partner_heard_out o SET halted = true FROM held h WHERE o.return_id = h.return_id
  ${LOGGED}`;

/**
 * While word of a bar was late or a dead letter, the papers of that partner let somebody go. The live answer names who is out; this is
 * whom intake has heard of already. It starts empty: nothing says that anybody looked at the papers after an earlier bar.
 */
export class PartnersHeardOut1778000000100 implements MigrationInterface {
  readonly name = 'PartnersHeardOut1778000000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
CREATE TABLE partner_heard_out (
  return_id uuid NOT NULL CONSTRAINT partner_heard_out_return REFERENCES planned_return ON DELETE CASCADE,
  partner_id uuid NOT NULL,
  -- A bar reaches her next file as it is registered, before any paper: the first that is filed has still to be halted for.
  halted boolean NOT NULL DEFAULT false,
  CONSTRAINT partner_heard_out_once PRIMARY KEY (return_id, partner_id)
);
ALTER TABLE partner_heard_out ENABLE ROW LEVEL SECURITY;
CREATE POLICY partner_heard_out_for_nobody ON partner_heard_out TO intake_projections
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
GRANT SELECT, INSERT, DELETE ON partner_heard_out TO intake_projections;
${inFunction('unlink_case', DECLINES, AND_THESE)}
${inFunction('hold_for_partners_papers', LOGGED, NOTED)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('hold_for_partners_papers', NOTED, LOGGED)}
${inFunction('unlink_case', AND_THESE, DECLINES)}
DROP TABLE partner_heard_out;`);
  }
}
