import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const HOLDS: readonly Change[] = [
  [
    'RETURN holds;',
    `IF (SELECT a.kind FROM public.act a WHERE a.return_id = of_return AND a.kind IN ('hold-file', 'release-file')
       ORDER BY a.recorded_at DESC, a.act_id DESC LIMIT 1) = 'hold-file'
  THEN holds := array_append(holds, 'legal'); END IF;
  RETURN holds;`,
  ],
];

/** A case that has ended is not revised, so its facts cannot tell of a claim or a trial that begins later. */
export class LegalHold1781400330000 implements MigrationInterface {
  readonly name = 'LegalHold1781400330000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('retention_holds', HOLDS));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('retention_holds', undone(HOLDS)));
  }
}
