import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** As a rule each answers a handful of rows. The planner assumes a thousand, and for so many it reads the table that they are joined to as a whole. */
const FEW_ROWS = [
  ...['files_here', 'goes_along_on', 'hold_for_danger', 'hold_for_related', 'hold_for_whereabouts', 'namesakes', 'noes_elsewhere'],
  ...['noes_to_sharing', 'open_safeguards', 'own_files', 'own_files_of', 'refusals_elsewhere', 'related_cases', 'shared_persons'],
  ...['standing_noes_elsewhere', 'taken_over', 'unanswered_refusals', 'unnamed_earlier_files', 'unnamed_files', 'words_against_tracing'],
];
const expecting = (rows: number): string => FEW_ROWS.map((name) => `ALTER FUNCTION ${name} ROWS ${String(rows)};`).join('');

/** Hoping for an early hit, the planner walked through all links; and most files have none. */
const BY_EACH_INDEX: Change = [
  'IF EXISTS (SELECT FROM public.earlier_file f WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids))',
  'IF (SELECT count(*) FROM public.earlier_file f WHERE f.return_id = ANY (ids) OR f.earlier_id = ANY (ids)) > 0',
];

/** Inside the join it was asked for every pair, again for every file. */
const ONCE_A_PAIR: readonly Change[] = [
  ['NOT f.by_name AS is_earlier', 'NOT f.by_name AS is_earlier, public.left_for(f.earlier_id, f.return_id) AS own'],
  ['f.return_id, false FROM', 'f.return_id, false, public.left_for(f.return_id, f.earlier_id) FROM'],
  ['public.left_for(p.other, p.held) AS own OFFSET 0', 'p.own AS own'],
];

/** A new version has every linked file judged anew, although nothing of that reads an order. The row is still locked and written. */
const NO_NEW_VERSION: Change = ['SET guard_version = p.guard_version + 1, next_change_at', 'SET next_change_at'];

/** No index is asked for the answer of a volatile function: it was called again for every return there is. */
const PARENT_BY_INDEX: Change = [
  'JOIN public.planned_return o ON o.case_ref = public.named_parent(p.return_id)',
  'CROSS JOIN LATERAL public.named_parent(p.return_id) named (case_ref) JOIN public.planned_return o ON o.case_ref = named.case_ref',
];

/** They merged the one decision of a case with all retractions up to its id, and new ids are the highest. */
const STANDINGS = ['case_standing', 'supported_standing'];

const CHANGES = Object.entries({
  hold_for_earlier_files: [BY_EACH_INDEX],
  unnamed_files: ONCE_A_PAIR,
  touch_returns_of_order: [NO_NEW_VERSION],
  partings_of: [PARENT_BY_INDEX],
});

/** Among 20,000 returns a registration read all open ones and all links, and each look at a signature every act. */
export class FewRows1781000000900 implements MigrationInterface {
  readonly name = 'FewRows1781000000900';

  async up(db: QueryRunner): Promise<void> {
    for (const [name, changes] of CHANGES) await db.query(changed(name, changes));
    await db.query(expecting(10));
    for (const name of STANDINGS) await db.query(`ALTER FUNCTION ${name} SET enable_mergejoin = off`);
  }

  async down(db: QueryRunner): Promise<void> {
    for (const name of STANDINGS) await db.query(`ALTER FUNCTION ${name} RESET enable_mergejoin`);
    await db.query(expecting(1000));
    for (const [name, changes] of CHANGES) await db.query(changed(name, undone(changes)));
  }
}
