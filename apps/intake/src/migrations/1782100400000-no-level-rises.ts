import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const rank = (level: string): string => `array_position('{low,moderate,high,extreme,unknown}'::text[], ${level})`;

const CHILD = 'OR (b.child AND NOT a.child)';
const LEVELS_AND_CHILD = `OR ${rank('b.destination_level')} > ${rank('a.destination_level')}
      OR ${rank('b.individual_level')} > ${rank('a.individual_level')}
      ${CHILD}`;

/** Domain reference 3.3: an approval is carried over an addition whose review raises no level. Only the overall one was compared. */
export class NoLevelRises1782100400000 implements MigrationInterface {
  readonly name = 'NoLevelRises1782100400000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(inFunction('is_worse', CHILD, LEVELS_AND_CHILD));
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(inFunction('is_worse', LEVELS_AND_CHILD, CHILD));
  }
}
