import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** Setting up a search through her other files costs more than all else in it, and hardly anybody has one. */
const UNLESS_ONLY_FILE: Change = [
  'BEGIN',
  `BEGIN
  PERFORM FROM public.earlier_file link WHERE link.return_id = of_return OR link.earlier_id = of_return;
  IF NOT FOUND THEN RETURN; END IF;`,
];

const CHANGES: Readonly<Record<string, readonly Change[]>> = {
  // As a join it read the acts of all cases: six times for a signature, and twice for a row of a worklist.
  freers_elsewhere: [
    [
      'JOIN public.act freed USING (act_id)',
      'CROSS JOIN LATERAL (SELECT t.recorded_at FROM public.act t WHERE t.act_id = x.act_id LIMIT 1) freed',
    ],
  ],
  // It compared each safeguard with each. That none is listed twice is the next condition there.
  clearance: [
    [
      `SELECT FROM public.core_safeguard k LEFT JOIN public.listed_safeguards(r.safeguards) l ON l.code = k.code
                GROUP BY k.code HAVING count(l.code) <> 1`,
      'SELECT k.code FROM public.core_safeguard k EXCEPT SELECT l.code FROM public.listed_safeguards(r.safeguards) l',
    ],
  ],
  noes_elsewhere: [UNLESS_ONLY_FILE],
  refusals_elsewhere: [UNLESS_ONLY_FILE],
};

/** The guards of a signature give the same answers with less reading. */
export class OneCaseAlone1781200000100 implements MigrationInterface {
  readonly name = 'OneCaseAlone1781200000100';

  async up(runner: QueryRunner): Promise<void> {
    for (const [name, changes] of Object.entries(CHANGES)) await runner.query(changed(name, changes));
  }

  async down(runner: QueryRunner): Promise<void> {
    for (const [name, changes] of Object.entries(CHANGES)) await runner.query(changed(name, undone(changes)));
  }
}
