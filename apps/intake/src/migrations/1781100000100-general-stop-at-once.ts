import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const AS_A_SET: readonly Change[] = [
  ['  ids uuid[];', '  ids uuid[];\n  fallen uuid[];'],
  [
    'PERFORM public.settle_approvals(ids);',
    `WITH suspended AS (
    INSERT INTO public.approval_suspension (approval_id, return_id, causes, suspended_at)
    SELECT l.approval_id, l.return_id, '{G-08}', public.guard_now() FROM unnest(ids) i (return_id)
     CROSS JOIN LATERAL (SELECT x.approval_id, x.return_id FROM public.approval x WHERE x.return_id = i.return_id ORDER BY x.seq DESC LIMIT 1) l
     WHERE (public.live_departure(l.return_id)).departure_id IS NULL
    ON CONFLICT DO NOTHING RETURNING return_id)
  SELECT ARRAY(SELECT return_id FROM suspended ORDER BY 1) INTO fallen;
  -- In portions: the linked files of one statement are all compared with each other.
  FOR n IN 1 .. cardinality(fallen) BY 200 LOOP
    UPDATE public.planned_return p
       SET state = 'suspended', state_reasons = '{G-08}', state_as_of = public.guard_now(), state_since = public.guard_now()
     WHERE p.return_id = ANY (fallen[n : n + 199]) AND p.state IN ('approved', 'under-review', 'blocked', 'awaiting-support', 'ready-for-decision');
  END LOOP;`,
  ],
];

/** Under an order every approval falls, whatever else is so. Judging each first took so long that a large order timed out and stopped nobody. */
export class GeneralStopAtOnce1781100000100 implements MigrationInterface {
  readonly name = 'GeneralStopAtOnce1781100000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('touch_returns_of_order', AS_A_SET));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('touch_returns_of_order', undone(AS_A_SET)));
  }
}
