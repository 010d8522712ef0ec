import type { MigrationInterface, QueryRunner } from 'typeorm';
import { reshaped, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** Tells her children apart and names none: their cases may be another authority's. */
const CHILD = 'left(md5(concat(p.return_id, o.return_id)), 12)';

const CHANGES: Change[] = [
  ['reason text,', 'reason text, child text,'],
  ['SELECT p.return_id, x.reason,', `SELECT p.return_id, x.reason, CASE x.reason WHEN 'child-stays' THEN ${CHILD} END,`],
  [`SELECT p.return_id, 'child-stays',`, `SELECT p.return_id, 'child-stays', ${CHILD},`],
  [`SELECT p.return_id, 'without-parent',`, `SELECT p.return_id, 'without-parent', NULL::text,`],
  // The call for an erased child stays as it stood, also where it was stored under the earlier key.
  [`'AL-36:child-stays' = ANY (p.attention)`, `p.attention && ARRAY['AL-36:child-stays', 'AL-36:child-stays:' || ${CHILD}]`],
];

const GRANT = 'GRANT EXECUTE ON FUNCTION partings_of TO intake_acts, intake_projections, intake_worker';

/** Once the call for one child was taken on, nobody heard that a second had stayed behind. */
export class EachChildThatStays1782100300100 implements MigrationInterface {
  readonly name = 'EachChildThatStays1782100300100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(reshaped('partings_of', CHANGES) + GRANT);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(reshaped('partings_of', undone(CHANGES)) + GRANT);
  }
}
