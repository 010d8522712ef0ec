import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const OF_EVERYBODY = `'consent', 'fitness', 'litigation', 'papers-and-plan'`;
const CONDITIONS = `'interpreter-paid', 'medicine-for-30-days', 'escort-to-arrival-point'`;

const ASKED = `ARRAY[${OF_EVERYBODY}]`;
const WITH_CONDITIONS = `${ASKED} || ARRAY(
             SELECT DISTINCT unnest(s.authority_conditions) FROM public.support_confirmation s WHERE s.return_id = of_return AND s.status = 'standing')`;

/** An escort is booked for one journey: like the papers, it is looked at again when that changes. */
const ESCORT = `'escort-to-arrival-point'`;
const SINCE_THE_PLAN = [`k.kind <> 'papers-and-plan' OR`, `k.kind NOT IN ('papers-and-plan', ${ESCORT}) OR`] as const;
const LOOKED_AT = `
     WHERE NOT EXISTS (SELECT FROM public.recheck c
                        WHERE c.return_id = of_return AND c.kind =`;
const SINCE_THE_JOURNEY = [
  `who${LOOKED_AT} 'papers-and-plan'`,
  `who, (SELECT 'papers-and-plan' UNION SELECT ${ESCORT} FROM public.support_confirmation s
              WHERE s.return_id = of_return AND s.status = 'standing' AND ${ESCORT} = ANY (s.authority_conditions)) k (kind)${LOOKED_AT} k.kind`,
] as const;

/**
 * Somebody could leave without the medicine on which the shelter had made its yes depend. What the authority has to meet for any promise
 * that stands is one of the last looks (G-11), and by `may_board` holds the family too (G-14).
 */
export class ConditionsMet1770700000100 implements MigrationInterface {
  readonly name = 'ConditionsMet1770700000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE support_confirmation ADD authority_conditions text[] NOT NULL DEFAULT '{}'
  CONSTRAINT support_confirmation_conditions CHECK (authority_conditions <@ ARRAY[${CONDITIONS}]);
GRANT UPDATE (authority_conditions) ON support_confirmation TO intake_projections;
COMMENT ON COLUMN support_confirmation.authority_conditions IS 'What the authority has to meet for this promise: each is a kind of recheck';
ALTER TABLE recheck DROP CONSTRAINT recheck_kind, ADD CONSTRAINT recheck_kind CHECK (kind IN (${OF_EVERYBODY}, ${CONDITIONS}));
${inFunction('recheck_obstacles', ASKED, WITH_CONDITIONS)}
${inFunction('recheck_obstacles', ...SINCE_THE_PLAN)}
${inFunction('journey_obstacles', ...SINCE_THE_JOURNEY)}`);
  }

  /** Looks that were recorded are acts, and stay. */
  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('journey_obstacles', SINCE_THE_JOURNEY[1], SINCE_THE_JOURNEY[0])}
${inFunction('recheck_obstacles', SINCE_THE_PLAN[1], SINCE_THE_PLAN[0])}
${inFunction('recheck_obstacles', WITH_CONDITIONS, ASKED)}
ALTER TABLE recheck DROP CONSTRAINT recheck_kind, ADD CONSTRAINT recheck_kind CHECK (kind IN (${OF_EVERYBODY})) NOT VALID;
ALTER TABLE support_confirmation DROP authority_conditions;`);
  }
}
