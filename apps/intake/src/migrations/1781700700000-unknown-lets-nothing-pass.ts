import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const CHANGES: Record<string, Change[]> = {
  // Her own file is in no party.
  unnamed_files: [['n.party_id IS NOT NULL AND n.party_id = e.party_id', '(n.party_id = e.party_id) IS TRUE']],
  // The next authority could enter the country again.
  hand_over_case: [
    [
      '(o.country IS NULL OR o.country = v.destination_country)',
      `(o.country IS NULL OR v.destination_country IS NULL
                 OR EXISTS (SELECT FROM public.return_revision w WHERE w.return_id = of_return AND w.destination_country = o.country))`,
    ],
  ],
  support_cover: [[`c.status = 'standing' AND`, `c.status = 'standing' AND s.code IS NOT NULL AND`]],
  open_safeguards: [[`r.safeguards -> 'met' ? 'SG-23'`, `(r.safeguards -> 'met' ? 'SG-23') IS TRUE`]],
};

/** Conditions of a halt or a refusal that a null made neither true nor false. */
export class UnknownLetsNothingPass1781700700000 implements MigrationInterface {
  readonly name = 'UnknownLetsNothingPass1781700700000';

  async up(db: QueryRunner): Promise<void> {
    await db.query('LOCK TABLE planned_return IN EXCLUSIVE MODE');
    for (const [name, changes] of Object.entries(CHANGES)) await db.query(changed(name, changes));
    await db.query('SELECT hold_linked_files(ARRAY(SELECT DISTINCT f.return_id FROM earlier_file f ORDER BY 1))');
  }

  async down(db: QueryRunner): Promise<void> {
    for (const [name, changes] of Object.entries(CHANGES)) await db.query(changed(name, undone(changes)));
  }
}
