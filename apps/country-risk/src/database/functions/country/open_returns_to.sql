-- Counts open returns per country, for analysts, who may not see cases.
CREATE FUNCTION open_returns_to(countries text[]) RETURNS TABLE (country text, returns integer)
LANGUAGE sql STABLE SECURITY DEFINER SET search_path = pg_catalog, public, pg_temp AS $$
  SELECT r.country, count(*)::int
  FROM public.reviewed_return r
  WHERE r.country = ANY (countries) AND r.is_open AND r.review_id IS NOT NULL
  GROUP BY r.country
  ORDER BY r.country
$$;
REVOKE ALL ON FUNCTION open_returns_to FROM PUBLIC;
GRANT EXECUTE ON FUNCTION open_returns_to TO country_risk_app;
