import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const DEAD = `reason = 'death'`;
const LOST = `reason IN ('death', 'untraceable')`;
const SILENT = `detail @> '{"secondInARow": true}'`;
const HAS_LEFT = 'IF gone.departure_id IS NULL THEN RETURN; END IF;';

const CHANGES: Change[] = [
  [DEAD, LOST],
  [
    HAS_LEFT,
    `${HAS_LEFT}
  -- Two visits in a row were missed, and she was not reached since. The word that she wants no more ends no silence.
  RETURN QUERY SELECT public.hold_for_danger(of_return, max(e.version), gone.act_id, of_only) FROM public.arrival_event e
    WHERE e.return_id = of_return AND e.at >= gone.departed_at AND e.${SILENT}
      AND NOT EXISTS (SELECT FROM public.arrival_event v WHERE v.return_id = of_return AND v.kind = 'follow-up' AND v.version > e.version
                         AND NOT v.detail @> '{"notReached": true}' AND NOT v.detail @> '{"stopped": true}')
    HAVING count(*) > 0;`,
  ],
];

const AT_ARRIVAL = `NEW.kind IN ('confirmed', 'missed')`;
const news = (table: string, when: string): string =>
  `CREATE OR REPLACE TRIGGER ${table}_whereabouts AFTER INSERT ON ${table} FOR EACH ROW WHEN (${when}) EXECUTE FUNCTION hold_after_news();`;

/** Once she had been met, her vanishing halted nobody: her sister stayed cleared for the same household. */
export class HaltForWhoVanished1781200100100 implements MigrationInterface {
  readonly name = 'HaltForWhoVanished1781200100100';

  async up(db: QueryRunner): Promise<void> {
    await db.query('LOCK TABLE planned_return IN EXCLUSIVE MODE');
    await db.query(changed('hold_for_whereabouts', CHANGES));
    await db.query(news('closing', `NEW.${LOST}`) + news('arrival_event', `${AT_ARRIVAL} OR NEW.${SILENT}`));
    await db.query(`SELECT hold_for_whereabouts(return_id)
      FROM (SELECT return_id FROM closing WHERE reason = 'untraceable' UNION SELECT return_id FROM arrival_event WHERE ${SILENT}) known`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(changed('hold_for_whereabouts', undone(CHANGES)));
    await db.query(news('closing', `NEW.${DEAD}`) + news('arrival_event', AT_ARRIVAL));
  }
}
