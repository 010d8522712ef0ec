import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const LOGGED = '), logged AS (';
const NOTED = `), noted AS (
    UPDATE public.partner_heard_out o SET halted = true FROM held h WHERE o.return_id = h.return_id
  ${LOGGED}`;

/** A bar reaches her next file as it is registered. It halted nothing there, and that partner's paper, filed a minute later, let her go. */
export class PapersFiledLater1778500000100 implements MigrationInterface {
  readonly name = 'PapersFiledLater1778500000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE partner_heard_out ADD COLUMN halted boolean NOT NULL DEFAULT false;
UPDATE partner_heard_out o SET halted = true WHERE EXISTS (SELECT FROM stop s WHERE s.return_id = o.return_id AND s.cause = 'papers-in-doubt');
${inFunction('hold_for_partners_papers', LOGGED, NOTED)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('hold_for_partners_papers', NOTED, LOGGED)} ALTER TABLE partner_heard_out DROP COLUMN halted;`);
  }
}
