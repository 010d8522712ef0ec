import { inFunction } from '@safeguard/persistence';
import type { MigrationInterface, QueryRunner } from 'typeorm';

const CHANGED = `EXISTS (SELECT FROM public.journey j JOIN public.journey_return r USING (journey_id, version) WHERE r.return_id = of_return AND j.arrives_at <> hour)`;
/** Without a journey there is no hour to accept, and another guard says that. */
const ASKED = `(${CHANGED}
      OR (hour IS NOT NULL AND EXISTS (SELECT FROM public.support_confirmation c
                                        WHERE c.return_id = of_return AND c.status = 'standing' AND c.lead AND c.conditional)))`;

/** A yes "by day only" did not stop an arrival at night: under conditions the first hour too waits for the word of the partner that leads. */
export class ConditionalYes1770600000100 implements MigrationInterface {
  readonly name = 'ConditionalYes1770600000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE support_confirmation ADD conditional boolean NOT NULL DEFAULT false;
GRANT UPDATE (conditional) ON support_confirmation TO intake_projections;
COMMENT ON COLUMN support_confirmation.conditional IS 'Given on conditions. Of one heard before this column, only the live answer before a departure knows';
${inFunction('hour_obstacles', CHANGED, ASKED)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${inFunction('hour_obstacles', ASKED, CHANGED)}
ALTER TABLE support_confirmation DROP conditional;`);
  }
}
