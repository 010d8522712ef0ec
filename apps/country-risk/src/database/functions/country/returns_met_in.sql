-- Lists, for each country, whether open returns lead there or transit it, and the cases travelling now or within three days (AL-08).
CREATE FUNCTION returns_met_in(countries text[], at timestamptz) RETURNS TABLE (country text, passes boolean, case_ref uuid, authority text)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
  SELECT c.country, false, NULL::uuid, NULL::text
  FROM unnest(countries) AS c (country)
  WHERE EXISTS (SELECT FROM public.reviewed_return r WHERE r.country = c.country AND r.is_open AND r.review_id IS NOT NULL)
  UNION ALL
  SELECT c.country, true, NULL, NULL
  FROM unnest(countries) AS c (country)
  WHERE EXISTS (
    SELECT FROM public.reviewed_return r
    WHERE r.transit @> ARRAY[c.country] AND r.transit IS NOT NULL AND r.is_open AND r.review_id IS NOT NULL
  )
  UNION ALL
  SELECT c.country, r.country IS DISTINCT FROM c.country, r.case_ref, r.authority
  FROM public.reviewed_return r
    JOIN unnest(countries) AS c (country) ON r.country = c.country OR r.transit @> ARRAY[c.country]
  WHERE r.journey_ends_at > at
  UNION ALL
  SELECT r.country, false, r.case_ref, r.authority
  FROM public.reviewed_return r
  WHERE r.country = ANY (countries)
    AND r.is_open
    AND r.review_id IS NOT NULL
    AND r.window_latest >= (at AT TIME ZONE 'UTC')::date
    AND r.window_earliest <= ((at + interval '72 hours') AT TIME ZONE 'UTC')::date
  UNION ALL
  SELECT c.country, true, r.case_ref, r.authority
  FROM unnest(countries) AS c (country)
    JOIN public.reviewed_return r ON r.transit @> ARRAY[c.country]
  WHERE r.transit IS NOT NULL
    AND r.is_open
    AND r.review_id IS NOT NULL
    AND r.window_latest >= (at AT TIME ZONE 'UTC')::date
    AND r.window_earliest <= ((at + interval '72 hours') AT TIME ZONE 'UTC')::date
$$;
REVOKE ALL ON FUNCTION returns_met_in FROM PUBLIC;
GRANT EXECUTE ON FUNCTION returns_met_in TO country_risk_app;
