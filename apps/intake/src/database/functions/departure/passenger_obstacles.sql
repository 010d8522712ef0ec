-- Returns the blocking conditions for one passenger: an unreviewed route, a date outside the travel window, outdated checks, or missing
-- consent to inform the partner (CN-02).
CREATE FUNCTION passenger_obstacles(of_return uuid, j journey, departed_at timestamptz) RETURNS text[]
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  v public.return_revision;
  transit text[];
  obstacles text[] := '{}';
BEGIN
  SELECT x.*
  INTO v
  FROM public.return_revision x
    JOIN public.planned_return p USING (return_id, revision)
  WHERE x.return_id = of_return;
  transit := ARRAY(
    SELECT jsonb_array_elements_text(
      CASE
        WHEN jsonb_typeof(v.facts -> 'transitCountries') = 'array' THEN v.facts -> 'transitCountries'
        ELSE '[]'
      END
    )
  );
  IF NOT coalesce(
    cardinality(j.countries) > 1
    AND j.countries[cardinality(j.countries)] = v.destination_country
    AND (v.destination_region IS NULL OR j.region IS NOT DISTINCT FROM v.destination_region)
    AND coalesce(j.region, '') <> ALL ('{RS-KM,RS-25,RS-26,RS-27,RS-28,RS-29}')
    AND j.countries[2:cardinality(j.countries) - 1] <@ (transit || j.countries[1] || v.destination_country),
    false
  ) THEN
    obstacles := obstacles || 'way-not-reviewed'::text;
  END IF;
  -- Support is confirmed for arrival on every day of the window and for no other (G-06).
  IF NOT coalesce(j.first_day >= v.window_earliest AND j.last_day <= v.window_latest, false) THEN
    obstacles := obstacles || 'journey-outside-window'::text;
  END IF;
  IF j.departs_at > departed_at THEN
    obstacles := obstacles || public.recheck_obstacles(of_return, j.departs_at);
  END IF;
  IF public.objection_window_end(of_return) > j.departs_at THEN
    obstacles := obstacles || 'G-12'::text;
  END IF;
  -- recheck_obstacles() tests whether the latest of these checks passed.
  IF EXISTS (
    SELECT FROM (SELECT n.person_ref FROM public.person n WHERE n.return_id = of_return AND n.left_at IS NULL) who,
      (
        SELECT 'papers-and-plan'
        UNION
        SELECT 'fitness' WHERE public.needs_fitness_check_per_journey(of_return)
        UNION
        SELECT 'escort-to-arrival-point'
        FROM public.support_confirmation s
        WHERE s.return_id = of_return AND s.status = 'standing' AND 'escort-to-arrival-point' = ANY (s.authority_conditions)
      ) k (kind)
    WHERE NOT EXISTS (
      SELECT FROM public.recheck c
      WHERE c.return_id = of_return
        AND c.kind = k.kind
        AND (c.person_ref IS NULL OR c.person_ref = who.person_ref)
        AND c.checked_at > coalesce(j.unchanged_since, j.recorded_at)
        AND c.checked_at <= departed_at
        AND NOT public.is_retracted(of_return, c.act_id)
    )
  ) THEN
    obstacles := obstacles || 'G-11'::text;
  END IF;
  IF public.lacks_consent_to_inform_partner(of_return) THEN
    obstacles := obstacles || 'not-named-to-partner'::text;
  END IF;
  RETURN obstacles;
END $$;
REVOKE ALL ON FUNCTION passenger_obstacles FROM PUBLIC;
