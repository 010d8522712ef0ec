import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const REDUCES = 'DELETE FROM public.case_bar WHERE';
const FORGETS = `DELETE FROM public.invited_now WHERE case_ref = ANY (refs);
  ${REDUCES}`;

/** Who is invited was forgotten after 30 days, and an alert that came later reached whoever had been shown out. It goes with the person now. */
export class InvitedUntilErased1770700000201 implements MigrationInterface {
  readonly name = 'InvitedUntilErased1770700000201';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
DELETE FROM invited_now n USING erased_case e WHERE e.case_ref = n.case_ref;
${inFunction('reduce_alerts', REDUCES, FORGETS)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('reduce_alerts', FORGETS, REDUCES));
  }
}
