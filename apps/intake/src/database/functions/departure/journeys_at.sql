-- Lists the journeys on which the return was booked at a given time.
CREATE FUNCTION journeys_at(of_return uuid, at timestamptz) RETURNS uuid[]
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN ARRAY(
    SELECT j.journey_id
    FROM public.journey_return r
      JOIN public.journey j USING (journey_id, version)
    WHERE r.return_id = of_return
      AND NOT j.cancelled
      AND j.version = (SELECT max(n.version) FROM public.journey n WHERE n.journey_id = j.journey_id AND n.recorded_at <= at)
  );
END $$;
REVOKE ALL ON FUNCTION journeys_at FROM PUBLIC;
GRANT EXECUTE ON FUNCTION journeys_at TO intake_acts;
