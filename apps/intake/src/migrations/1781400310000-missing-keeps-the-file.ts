import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const HOLDS: readonly Change[] = [
  [
    'RETURN holds;',
    `IF EXISTS (SELECT FROM public.stop s WHERE s.return_id = of_return AND s.cause = 'person-missing'
    AND NOT EXISTS (SELECT FROM public.stop_end e WHERE e.stop_id = s.stop_id AND NOT public.is_retracted(of_return, e.act_id)))
  THEN holds := array_append(holds, 'missing'); END IF;
  RETURN holds;`,
  ],
];

/** Nobody looks for a missing person, or knows her again, once her name is erased. */
export class MissingKeepsTheFile1781400310000 implements MigrationInterface {
  readonly name = 'MissingKeepsTheFile1781400310000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('retention_holds', HOLDS));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('retention_holds', undone(HOLDS)));
  }
}
