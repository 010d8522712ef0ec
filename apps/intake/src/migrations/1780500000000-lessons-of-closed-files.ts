import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const CHANGES: readonly Change[] = [
  [
    'WHERE p.submitted_at >=',
    `LEFT JOIN LATERAL (SELECT c.reason FROM public.closing c WHERE p.state = 'closed' AND c.return_id = p.return_id
       AND NOT public.is_retracted(c.return_id, c.act_id) ORDER BY c.recorded_at DESC LIMIT 1) closed ON true
   WHERE (closed.reason IN ('duplicate', 'registered-in-error')) IS NOT TRUE AND p.submitted_at >=`,
  ],
  ['p.state, (count', `CASE closed.reason WHEN 'refusal-final' THEN 'refused' WHEN 'withdrawn' THEN 'withdrawn' ELSE p.state END, (count`],
];

/** An authority that closes its files showed no refusals, and four persons with a duplicate passed for five. */
export class LessonsOfClosedFiles1780500000000 implements MigrationInterface {
  readonly name = 'LessonsOfClosedFiles1780500000000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('lessons_of', CHANGES));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('lessons_of', undone(CHANGES)));
  }
}
