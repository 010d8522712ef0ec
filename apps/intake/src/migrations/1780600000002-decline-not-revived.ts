import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const ofDeclinesOnly = (kept: string, then: string): Change[] => [
  [`${kept}${then}`, `(x.choice <> 'declined-after-counselling' OR ${kept})${then}`],
];
const IN_STANDING = ofDeclinesOnly('NOT EXISTS (SELECT FROM act t WHERE t.retracts = x.act_id)', ' ORDER BY x.service,');

const CHANGES = Object.entries<Change[]>({
  support_cover: ofDeclinesOnly('NOT public.is_retracted(of_return, x.act_id)', ''),
  case_standing: IN_STANDING,
  supported_standing: IN_STANDING,
});

/**
 * She declined a service and then wanted it after all. An officer who took that entry back had her earlier no again, and needed neither
 * a partner for the service nor her signature.
 */
export class DeclineNotRevived1780600000002 implements MigrationInterface {
  readonly name = 'DeclineNotRevived1780600000002';

  async up(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
    await db.query(`UPDATE planned_return p SET next_change_at = guard_now() WHERE p.state IN ('ready-for-decision', 'approved')
       AND p.return_id IN (SELECT c.return_id FROM service_choice c JOIN act t ON t.retracts = c.act_id)`);
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
  }
}
