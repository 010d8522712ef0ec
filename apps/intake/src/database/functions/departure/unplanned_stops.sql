-- Pairs each stop outside the reviewed region with each place of risk, unless the latest travel plan (EV-22) knew both.
-- Without a reviewed region, the journey's end counts as a stop. Only the service knows which region contains which.
CREATE FUNCTION unplanned_stops(of_return uuid) RETURNS TABLE (stop text, place text)
LANGUAGE plpgsql ROWS 1 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  today date := (public.guard_now() AT TIME ZONE 'UTC')::date;
  v public.return_revision;
BEGIN
  SELECT w.*
  INTO v
  FROM public.planned_return p
    JOIN public.return_revision w USING (return_id, revision)
  WHERE p.return_id = of_return;
  RETURN QUERY WITH
      booked AS (
        SELECT j.*
        FROM public.journey_return r
          JOIN public.journey j USING (journey_id, version)
        WHERE r.return_id = of_return
      ),
      plan AS (
        SELECT filed.recorded_at, filed.excluded_places,
          (
            SELECT b.stops
            FROM booked b
            WHERE b.recorded_at < filed.recorded_at AND b.journey_id = ANY (public.journeys_at(of_return, filed.recorded_at))
            ORDER BY b.recorded_at DESC, b.version DESC
            LIMIT 1
          ) AS stops,
          (
            SELECT b.region
            FROM booked b
            WHERE b.recorded_at < filed.recorded_at AND b.journey_id = ANY (public.journeys_at(of_return, filed.recorded_at))
            ORDER BY b.recorded_at DESC, b.version DESC
            LIMIT 1
          ) AS region
        FROM public.evidence e
          JOIN public.return_revision filed USING (return_id, revision)
        WHERE e.return_id = of_return
          AND e.kind = 'EV-22'
          AND e.outcome = 'favourable'
          AND e.valid_from <= today
          AND coalesce(e.valid_until, 'infinity') >= greatest(today, v.window_latest)
          AND filed.window_earliest <= v.window_earliest
          AND v.window_latest <= filed.window_latest
          AND (filed.destination_country, filed.destination_region) IS NOT DISTINCT FROM (v.destination_country, v.destination_region)
          AND coalesce(filed.facts -> 'transitCountries', '[]') @> coalesce(v.facts -> 'transitCountries', '[]')
          AND (
            coalesce(e.persons, '{}') = '{}'
            OR EXISTS (SELECT FROM public.person who WHERE who.person_ref = ANY (e.persons) AND who.role = 'principal')
          )
          AND NOT EXISTS (SELECT FROM public.evidence_retraction x WHERE x.return_id = of_return AND x.evidence_id = e.evidence_id)
        ORDER BY e.revision DESC
        LIMIT 1
      )
    SELECT s.code, risk.code
    FROM unnest(v.excluded_places) risk (code),
      booked j,
      LATERAL (
        SELECT unnest(coalesce(j.stops, j.countries[2:cardinality(j.countries) - 1])), false
        UNION ALL
        SELECT coalesce(j.region, j.countries[cardinality(j.countries)]), true WHERE v.destination_region IS NULL
      ) s (code, is_end)
    WHERE NOT j.cancelled
      AND j.version = public.newest_journey_version(j.journey_id)
      AND s.code IS DISTINCT FROM v.destination_region
      AND NOT EXISTS (
        SELECT FROM plan
        WHERE risk.code = ANY (plan.excluded_places)
          -- After a change of journey, a stop without a region may be a different place.
          AND (
            plan.recorded_at > coalesce(j.unchanged_since, j.recorded_at)
            OR s.code LIKE '%-%'
            AND CASE
              WHEN s.is_end THEN s.code = plan.region
              ELSE s.code = ANY (plan.stops)
            END
          )
      );
END $$;
REVOKE ALL ON FUNCTION unplanned_stops FROM PUBLIC;
GRANT EXECUTE ON FUNCTION unplanned_stops TO intake_acts;
