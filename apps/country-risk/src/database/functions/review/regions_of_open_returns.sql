-- Lists the regions of a country's open returns by stepping through the index.
-- It runs as the owner, because a policy would prevent that use of the index.
CREATE FUNCTION regions_of_open_returns(of_country text) RETURNS SETOF text
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
  WITH RECURSIVE found(region) AS (
    SELECT (
      SELECT coalesce(r.region, '')
      FROM public.reviewed_return r
      WHERE r.country = of_country AND r.is_open AND r.review_id IS NOT NULL
      ORDER BY coalesce(r.region, '')
      LIMIT 1
    )
    UNION ALL
    SELECT (
      SELECT coalesce(r.region, '')
      FROM public.reviewed_return r
      WHERE r.country = of_country AND coalesce(r.region, '') > found.region AND r.is_open AND r.review_id IS NOT NULL
      ORDER BY coalesce(r.region, '')
      LIMIT 1
    )
    FROM found
    WHERE found.region IS NOT NULL
  )
  SELECT found.region
  FROM found
  WHERE found.region IS NOT NULL
$$;
REVOKE ALL ON FUNCTION regions_of_open_returns FROM PUBLIC;
GRANT EXECUTE ON FUNCTION regions_of_open_returns TO country_risk_app;
