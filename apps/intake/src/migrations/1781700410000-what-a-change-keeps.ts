import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const CHANGED = 'coalesce(j.unchanged_since, j.recorded_at)';
const BOOKED = 'public.booked_since(of_return, j.journey_id)';
const CHANGES: [string, Change[]][] = [
  ['hour_obstacles', [[CHANGED, 'coalesce(j.contacts_since, j.unchanged_since, j.recorded_at)']]],
  ['unplanned_stops', [[CHANGED, BOOKED]]],
  // Papers, plan and escort are still looked at after every change: they may rest on who travels along.
  ['journey_obstacles', [[CHANGED, `(CASE k.kind WHEN 'fitness' THEN ${BOOKED} ELSE ${CHANGED} END)`]]],
];

/** A change for another passenger says nothing of who meets her, and does not change her way. The legs are sealed: the service compares them. */
export class WhatAChangeKeeps1781700410000 implements MigrationInterface {
  readonly name = 'WhatAChangeKeeps1781700410000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE journey ADD same_legs boolean NOT NULL DEFAULT false, ADD contacts_since timestamptz;
COMMENT ON COLUMN journey.same_legs IS 'The legs are those of the version before';
COMMENT ON COLUMN journey.contacts_since IS 'Of a version that does not state who meets them: when that was last stated';

-- Since when she has been on these very legs, without a break.
CREATE FUNCTION booked_since(of_return uuid, of_journey uuid) RETURNS timestamptz LANGUAGE plpgsql STABLE
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT ${CHANGED} FROM public.journey_return r JOIN public.journey j USING (journey_id, version)
           WHERE r.return_id = of_return AND r.journey_id = of_journey
             AND NOT (j.same_legs AND EXISTS (SELECT FROM public.journey_return b
                                               WHERE b.journey_id = of_journey AND b.version = j.version - 1 AND b.return_id = of_return))
           ORDER BY j.version DESC LIMIT 1);
END $$;
REVOKE ALL ON FUNCTION booked_since FROM PUBLIC;
GRANT EXECUTE ON FUNCTION booked_since TO intake_acts;
${CHANGES.map(([name, changes]) => changed(name, changes)).join('')}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${CHANGES.map(([name, changes]) => changed(name, undone(changes))).join('')}
DROP FUNCTION booked_since;
ALTER TABLE journey DROP same_legs, DROP contacts_since;`);
  }
}
