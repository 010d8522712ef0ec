import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OF_READERS = ['t.organisation = l.organisation', 't.recorded_by = l.recorded_by'] as const;

/** Function, what stood in it, and what stands there now. */
const CHANGES = [
  ['objection_stands', 'a.organisation = lodged.organisation', 'a.recorded_by = lodged.recorded_by'],
  ['case_standing', ...OF_READERS],
  ['supported_standing', ...OF_READERS],
].map(([name = '', before = '', more = '']) => [name, before, `(${before} OR ${more})`] as const);

const DERIVE_ANEW = `
UPDATE planned_return p SET next_change_at = guard_now()
 WHERE p.state IN ('under-review', 'blocked', 'suspended') AND p.return_id IN (
   SELECT l.return_id FROM objection o JOIN act l USING (return_id, act_id) JOIN act t ON t.retracts = l.act_id WHERE t.organisation <> l.organisation);`;

/** A lawyer who had gone to another office could take her objection back, but it went on standing, and nobody could answer it any more. */
export class TakenBackFromAnotherOffice1775100000100 implements MigrationInterface {
  readonly name = 'TakenBackFromAnotherOffice1775100000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, before, now)).join('') + DERIVE_ANEW);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(CHANGES.map(([name, before, now]) => inFunction(name, now, before)).join(''));
  }
}
