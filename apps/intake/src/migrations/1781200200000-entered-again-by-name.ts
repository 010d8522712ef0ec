import type { MigrationInterface, QueryRunner } from 'typeorm';
import { LOOK_AGAIN } from './1768000001000-consent-taken-back.js';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

/** Between files a name or a day of birth is too little. On one return it is enough, of somebody who came once the other was gone. */
const CHANGES: Change[] = [
  ['x.person_ref = gone.person_ref AND x.identifying', 'gone.person_ref = x.person_ref'],
  ['y.token = x.token AND y.identifying', 'x.token = y.token'],
  [
    'ORDER BY n.added_at DESC',
    `AND (x.identifying AND y.identifying OR n.added_at >= gone.left_at)
           GROUP BY n.person_ref ORDER BY bool_or(x.identifying AND y.identifying) DESC, count(*) DESC, n.added_at DESC`,
  ],
];

/** The no of a companion without papers was lost when his year of birth was corrected (SG-23). */
export class EnteredAgainByName1781200200000 implements MigrationInterface {
  readonly name = 'EnteredAgainByName1781200200000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`${changed('entered_again', CHANGES)}
${LOOK_AGAIN}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('entered_again', undone(CHANGES)));
  }
}
