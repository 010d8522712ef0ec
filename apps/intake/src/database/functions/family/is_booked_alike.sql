-- Whether the return is booked on this journey, or on another with the same times and countries, which is the same flight.
CREATE FUNCTION is_booked_alike(of_return uuid, j journey) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.journey_return r
      JOIN public.journey x USING (journey_id, version)
    WHERE r.return_id = of_return
      AND NOT x.cancelled
      AND x.version = public.newest_journey_version(x.journey_id)
      AND (x.departs_at, x.arrives_at, x.countries) IS NOT DISTINCT FROM (j.departs_at, j.arrives_at, j.countries)
  );
END $$;
REVOKE ALL ON FUNCTION is_booked_alike FROM PUBLIC;
