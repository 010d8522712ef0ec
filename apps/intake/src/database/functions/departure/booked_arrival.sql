-- Returns the arrival time of the first booked journey that has neither a recorded departure nor a later replacement.
CREATE FUNCTION booked_arrival(of_return uuid) RETURNS timestamptz
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    SELECT min(j.arrives_at)
    FROM public.journey_return r
      JOIN public.journey j USING (journey_id, version)
    WHERE r.return_id = of_return
      AND NOT j.cancelled
      AND j.version = public.newest_journey_version(j.journey_id)
      AND NOT EXISTS (
        SELECT FROM public.act t
        WHERE t.return_id = of_return
          AND (
            t.kind = 'plan-journey'
            AND t.recorded_at >= j.departs_at
            OR t.kind IN ('depart', 'depart-outside')
            AND t.recorded_at >= coalesce(j.unchanged_since, j.recorded_at)
            AND NOT EXISTS (SELECT FROM public.act back WHERE back.retracts = t.act_id)
          )
      )
  );
END $$;
REVOKE ALL ON FUNCTION booked_arrival FROM PUBLIC;
GRANT EXECUTE ON FUNCTION booked_arrival TO intake_acts, intake_projections, intake_worker;
