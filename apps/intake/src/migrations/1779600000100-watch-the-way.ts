import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const STANDINGS = ['case_standing', 'supported_standing'];
const WITHDRAWN = `'withdrawnAt', (SELECT`;
const HANDOVER = `'handoverAccepted', coalesce(`;

const CHANGES: Change[] = [
  [WITHDRAWN, `'bookedArrivalAt', extract(epoch FROM public.booked_arrival(p.return_id))::float8 * 1000, ${WITHDRAWN}`],
  [
    HANDOVER,
    `'isDanger', x.kind = 'concern' OR x.detail @> '{"condition": "concern"}' OR x.detail @> '{"signsOfDanger": true}'
                 OR x.detail @> '{"adverse": true}' AND NOT x.detail @> '{"notReached": true}', ${HANDOVER}`,
  ],
];

/** A booked journey could pass in silence, reported danger did not show on the case, and whoever waited was not told of another place. */
export class WatchTheWay1779600000100 implements MigrationInterface {
  readonly name = 'WatchTheWay1779600000100';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
-- Of the first journey that neither a departure has answered, nor another that was planned once it had left.
CREATE FUNCTION booked_arrival(of_return uuid) RETURNS timestamptz
  LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT min(j.arrives_at) FROM public.journey_return r JOIN public.journey j USING (journey_id, version)
           WHERE r.return_id = of_return AND NOT j.cancelled AND j.version = public.newest_version(j.journey_id) AND NOT EXISTS (
             SELECT FROM public.act t WHERE t.return_id = of_return AND (t.kind = 'plan-journey' AND t.recorded_at >= j.departs_at
                 OR t.kind IN ('depart', 'depart-outside') AND t.recorded_at >= j.recorded_at
                    AND NOT EXISTS (SELECT FROM public.act back WHERE back.retracts = t.act_id))));
END $$;
CREATE FUNCTION handed_diversion(of_return uuid, of_departure uuid) RETURNS TABLE ("actId" uuid, sealed bytea, "scheduledArrivalAt" timestamptz)
  LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT t.act_id, t.sealed, e.scheduled_arrival_at FROM public.departure_event e JOIN public.act t USING (return_id, act_id)
    WHERE e.return_id = of_return AND e.departure_id = of_departure AND e.kind = 'diverted' AND public.is_handed_over(of_return)
      AND NOT public.is_retracted(of_return, e.act_id) ORDER BY e.at DESC, t.recorded_at DESC LIMIT 1;
END $$;
REVOKE ALL ON FUNCTION booked_arrival, handed_diversion FROM PUBLIC;
GRANT EXECUTE ON FUNCTION booked_arrival, handed_diversion TO intake_acts;
GRANT EXECUTE ON FUNCTION booked_arrival, newest_version TO intake_projections, intake_worker;
${STANDINGS.map((name) => changed(name, CHANGES)).join('')}
UPDATE planned_return p SET next_change_at = least(p.next_change_at, booked_arrival(p.return_id))
 WHERE p.state <> 'closed' AND p.return_id IN (SELECT r.return_id FROM journey_return r WHERE booked_arrival(r.return_id) IS NOT NULL);`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${STANDINGS.map((name) => changed(name, undone(CHANGES))).join('')}
REVOKE EXECUTE ON FUNCTION newest_version FROM intake_projections, intake_worker;
DROP FUNCTION booked_arrival, handed_diversion;`);
  }
}
