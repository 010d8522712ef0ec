import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OF_AGE = `x.person ->> 'ageBand' IN ('18-20', '21-29', '30-59', '60-plus')`;
/** The bands of `has_child_without_parent`: more than eight years can lie between the two. */
const OLD_ENOUGH = `${OF_AGE}
  AND (x.person ->> 'ageBand' = '18-20' AND v.facts ->> 'ageBand' IN ('12-15', '16-17', '18-20')
    OR x.person ->> 'ageBand' IN ('18-20', '21-29') AND v.facts ->> 'ageBand' IN ('21-29', '30-59', '60-plus')) IS NOT TRUE`;

/** A girl of sixteen left without guardian or care arrangement beside a man of nineteen who was called her parent or carer. */
export class ParentOldEnough1781100200000 implements MigrationInterface {
  readonly name = 'ParentOldEnough1781100200000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('has_parent_elsewhere', OF_AGE, OLD_ENOUGH));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('has_parent_elsewhere', OLD_ENOUGH, OF_AGE));
  }
}
