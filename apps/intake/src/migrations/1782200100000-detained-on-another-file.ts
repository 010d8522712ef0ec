import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const LAST = `('identificationChallenge', 'court-pending')`;
const CHANGES: readonly Change[] = [
  [LAST, `${LAST}, ('detained', 'yes'), ('entryBan', 'yes')`],
  [`'familySupport', 'familyAssessment')`, `'familySupport', 'familyAssessment', 'detained', 'entryBan')`],
];

/** Detention (SG-24) and an entry ban (SG-25) stayed behind on one file, and another that denied them was approved without a look. */
export class DetainedOnAnotherFile1782200100000 implements MigrationInterface {
  readonly name = 'DetainedOnAnotherFile1782200100000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`LOCK TABLE planned_return IN EXCLUSIVE MODE;${changed('open_questions', CHANGES)}`);
    // What was let through before is looked at now.
    await db.query('SELECT hold_linked_files(ARRAY(SELECT DISTINCT f.return_id FROM earlier_file f ORDER BY 1))');
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('open_questions', undone(CHANGES)));
  }
}
