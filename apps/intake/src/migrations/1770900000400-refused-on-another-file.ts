import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** The refusals are those of `of_file`; the travellers and their checks those of `of_return`, which may be the same file. */
const OF_ANY_FILE: readonly Change[] = [
  ['(of_return uuid)', '(of_return uuid, of_file uuid)'],
  ['led.return_id = of_return', 'led.return_id = of_file'],
  [
    "WHERE r.return_id = of_return AND r.kind = 'entry-refused' AND NOT public.is_retracted(of_return, r.act_id)",
    `WHERE r.return_id = of_file AND r.kind = 'entry-refused' AND NOT public.is_retracted(of_file, r.act_id)
     AND (of_file = of_return OR EXISTS (
       SELECT FROM public.person_token x JOIN public.person_token y ON y.token = x.token AND y.return_id = of_file AND y.identifying
         JOIN public.person b ON b.person_ref = y.person_ref AND coalesce(b.left_at > d.departed_at, true)
        WHERE x.return_id = of_return AND x.person_ref = n.person_ref AND x.identifying))`,
  ],
];

const OWN_REFUSALS = 'public.unanswered_refusals(of_return) r';

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['open_questions', OWN_REFUSALS, 'public.unanswered_refusals(of_return, of_return) r'],
  [
    'is_admission_disproved',
    `RETURN EXISTS (SELECT FROM ${OWN_REFUSALS},`,
    `-- Asked whenever a case is read, and hardly any has a refusal.
  IF NOT EXISTS (SELECT FROM public.departure_event x WHERE x.return_id = of_return AND x.kind = 'entry-refused')
     AND NOT EXISTS (SELECT FROM public.earlier_file x WHERE x.return_id = of_return)
     AND NOT EXISTS (SELECT FROM public.earlier_file x WHERE x.earlier_id = of_return) THEN
    RETURN false;
  END IF;
  RETURN EXISTS (SELECT FROM (SELECT of_return UNION SELECT x.earlier_id FROM public.earlier_file x WHERE x.return_id = of_return
                              UNION SELECT x.return_id FROM public.earlier_file x WHERE x.earlier_id = of_return) f (file_id)
                  CROSS JOIN LATERAL public.unanswered_refusals(of_return, f.file_id) r,`,
  ],
] as const;

/** Registered anew after a refused entry, she could be sent on the disproved check once a senior officer had looked at the old file. */
export class RefusedOnAnotherFile1770900000400 implements MigrationInterface {
  readonly name = 'RefusedOnAnotherFile1770900000400';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${reshaped('unanswered_refusals', OF_ANY_FILE)}
${CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('')}

-- What was let through before is looked at now.
DO $$
DECLARE
  ids CONSTANT uuid[] := ARRAY(
    SELECT DISTINCT unnest(ARRAY[f.return_id, f.earlier_id]) FROM earlier_file f
      JOIN departure_event r ON r.return_id IN (f.return_id, f.earlier_id) AND r.kind = 'entry-refused' ORDER BY 1);
BEGIN
  PERFORM settle_approvals(ids);
  UPDATE planned_return p SET next_change_at = guard_now()
   WHERE p.return_id = ANY (ids) AND p.state IN ('under-review', 'blocked', 'awaiting-support', 'ready-for-decision', 'approved', 'suspended');
END $$;`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join('')}
${reshaped('unanswered_refusals', undone(OF_ANY_FILE))}`);
  }
}
