import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** Another authority's file counts only while `related_files` shows an outcome of it: the hold must not tell how long she is visited. */
const HOLDS: readonly Change[] = [
  [
    'RETURN holds;',
    `IF EXISTS (
    SELECT FROM (SELECT e.return_id FROM public.earlier_file e WHERE e.earlier_id = of_return AND NOT e.by_name
                 UNION ALL SELECT e.earlier_id FROM public.earlier_file e WHERE e.return_id = of_return AND NOT e.by_name) f
     WHERE (SELECT o.state NOT IN ('draft', 'closed')
                   AND (p.state = 'closed' OR p.state IN ('arrived', 'in-follow-up') AND o.state NOT IN ('arrived', 'in-follow-up'))
                   AND (o.organisation = p.organisation OR public.file_outcome(o.return_id) IS NOT NULL)
              FROM public.planned_return p, public.planned_return o WHERE p.return_id = of_return AND o.return_id = f.return_id))
  THEN holds := array_append(holds, 'other-file'); END IF;
  RETURN holds;`,
  ],
];

/** The evidence for which her return was refused was erased while the next one was being decided. */
export class OtherFileKeepsTheFile1781400320000 implements MigrationInterface {
  readonly name = 'OtherFileKeepsTheFile1781400320000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('retention_holds', HOLDS));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('retention_holds', undone(HOLDS)));
  }
}
