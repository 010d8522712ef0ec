import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const HAS_LEFT = 'IF d.departure_id IS NOT NULL AND NOT refused';
const NEVER_MET = `OR e.kind = 'missed'`;
const REPORTS = `SELECT md5(e.return_id || ' ' || e.version)::uuid`;

const CHANGES = Object.entries<Change[]>({
  // Only once there is a file from afterwards: else whoever checks in first would halt her relatives at the gate.
  file_outcome: [
    [
      HAS_LEFT,
      `IF NOT refused AND EXISTS (SELECT FROM public.earlier_file f JOIN public.planned_return n USING (return_id)
              WHERE f.earlier_id = of_return AND NOT f.by_name AND n.submitted_at > d.recorded_at)
     AND public.has_open_question(of_return) THEN RETURN 'suspended'; END IF;
  ${HAS_LEFT}`,
    ],
  ],
  harm_reported: [
    [
      NEVER_MET,
      `OR e.detail @> '{"secondInARow": true}' AND NOT EXISTS (
              SELECT FROM public.arrival_event v WHERE v.return_id = of_return AND v.kind = 'follow-up' AND v.version > e.version)
            ${NEVER_MET}`,
    ],
    [
      REPORTS,
      `SELECT c.act_id FROM public.closing c
     WHERE c.return_id = of_return AND c.reason = 'untraceable' AND NOT public.is_retracted(of_return, c.act_id)
    UNION ALL ${REPORTS}`,
    ],
  ],
});

/**
 * Who was returned and is here again has perhaps been trafficked again. One safe arrival made her first file say nothing to the second:
 * neither the court's order against which she was removed, nor her places of risk, nor that she had vanished afterwards.
 */
export class BackAfterAReturn1780600000003 implements MigrationInterface {
  readonly name = 'BackAfterAReturn1780600000003';

  async up(db: QueryRunner): Promise<void> {
    await db.query('LOCK TABLE planned_return IN EXCLUSIVE MODE');
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
    // What was let through before is looked at now.
    await db.query('SELECT hold_linked_files(ARRAY(SELECT DISTINCT f.return_id FROM earlier_file f ORDER BY 1))');
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
  }
}
