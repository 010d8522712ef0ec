import type { MigrationInterface, QueryRunner } from 'typeorm';
import { changed, undone } from './sql-text.js';
import type { Change } from './sql-text.js';

const NONE = "RETURN '{}';";
/** `hour_obstacles` is asked of the family too (G-14). Which region lies in which only the service knows. */
const CHANGES: Change[] = [
  [
    NONE,
    `IF EXISTS (SELECT FROM public.unplanned_stops(of_return) s WHERE s.stop IN (s.place, left(s.place, 2))) THEN RETURN '{stop-at-risk}'; END IF;
  ${NONE}`,
  ],
];

/** A journey could stop in the town of her recruiter. The only airport may be there, so it takes a travel plan that knew of it. */
export class StopsAtRisk1781600200000 implements MigrationInterface {
  readonly name = 'StopsAtRisk1781600200000';

  async up(db: QueryRunner): Promise<void> {
    await db.query(`
ALTER TABLE journey ADD stops text[];
COMMENT ON COLUMN journey.stops IS 'Where each leg but the last ends: the region, or else the country; null: planned before it was kept';

-- Each stop outside the reviewed region with each place of risk, unless both were on record when her latest travel plan was filed.
-- An older plan may satisfy SG-35, so this one has to count itself. The escort needs no look: with a plan, all older ones fall.
CREATE FUNCTION unplanned_stops(of_return uuid) RETURNS TABLE (stop text, place text) LANGUAGE plpgsql ROWS 1
  SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  today date := (public.guard_now() AT TIME ZONE 'UTC')::date;
  v public.return_revision;
BEGIN
  SELECT w.* INTO v FROM public.planned_return p JOIN public.return_revision w USING (return_id, revision) WHERE p.return_id = of_return;
  RETURN QUERY
  WITH booked AS (
    SELECT j.* FROM public.journey_return r JOIN public.journey j USING (journey_id, version) WHERE r.return_id = of_return
  ), plan AS (
    SELECT filed.recorded_at, filed.excluded_places,
           (SELECT b.stops FROM booked b WHERE b.recorded_at < filed.recorded_at AND NOT b.cancelled ORDER BY b.recorded_at DESC, b.version DESC LIMIT 1) AS stops
      FROM public.evidence e JOIN public.return_revision filed USING (return_id, revision)
     WHERE e.return_id = of_return AND e.kind = 'EV-22' AND e.outcome = 'favourable'
       AND e.valid_from <= today AND coalesce(e.valid_until, 'infinity') >= greatest(today, v.window_latest)
       AND filed.window_earliest <= v.window_earliest AND v.window_latest <= filed.window_latest
       AND (filed.destination_country, filed.destination_region) IS NOT DISTINCT FROM (v.destination_country, v.destination_region)
       AND coalesce(filed.facts -> 'transitCountries', '[]') @> coalesce(v.facts -> 'transitCountries', '[]')
       AND (coalesce(e.persons, '{}') = '{}' OR EXISTS (SELECT FROM public.person who WHERE who.person_ref = ANY (e.persons) AND who.role = 'principal'))
       AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
     ORDER BY e.revision DESC LIMIT 1)
  SELECT s.code, risk.code
    FROM unnest(v.excluded_places) risk (code), booked j, unnest(coalesce(j.stops, j.countries[2:cardinality(j.countries) - 1])) s (code)
   WHERE NOT j.cancelled AND j.version = public.newest_version(j.journey_id)
     AND s.code IS DISTINCT FROM v.destination_region
     AND NOT EXISTS (SELECT FROM plan WHERE risk.code = ANY (plan.excluded_places)
           -- After a change, a stop without a region may be another.
           AND (plan.recorded_at > coalesce(j.unchanged_since, j.recorded_at) OR s.code LIKE '%-%' AND s.code = ANY (plan.stops)));
END $$;
REVOKE ALL ON FUNCTION unplanned_stops FROM PUBLIC;
GRANT EXECUTE ON FUNCTION unplanned_stops TO intake_acts;
${changed('hour_obstacles', CHANGES)}`);
  }

  async down(db: QueryRunner): Promise<void> {
    await db.query(`${changed('hour_obstacles', undone(CHANGES))}
DROP FUNCTION unplanned_stops;
ALTER TABLE journey DROP stops;`);
  }
}
