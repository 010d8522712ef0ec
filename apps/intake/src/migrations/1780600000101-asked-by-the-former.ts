import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const OPEN = 'r.ended_at IS NULL';
const CHANGES: Change[] = [
  [
    OPEN,
    `${OPEN} AND (SELECT k.organisation FROM public.act k WHERE k.act_id = r.act_id)
                     = (SELECT p.organisation FROM public.planned_return p WHERE p.return_id = of_return)`,
  ],
];

/** What the authority before has asked for clears nothing any more, so the case does not wait for that issuer. */
export class AskedByTheFormer1780600000101 implements MigrationInterface {
  readonly name = 'AskedByTheFormer1780600000101';

  async up(db: QueryRunner): Promise<void> {
    await db.query(changed('asked_about', CHANGES));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('asked_about', undone(CHANGES)));
  }
}
