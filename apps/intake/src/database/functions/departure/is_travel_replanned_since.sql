-- Whether a travel plan or document check was filed, or the return left a journey, after the given time.
CREATE FUNCTION is_travel_replanned_since(of_return uuid, since timestamptz) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.evidence e
      JOIN public.return_revision filed USING (return_id, revision)
    WHERE e.return_id = of_return AND e.kind IN ('EV-22', 'EV-28') AND filed.recorded_at > since
  )
  OR EXISTS (
    SELECT FROM public.journey_return r
      JOIN public.journey j ON j.journey_id = r.journey_id AND j.version = r.version + 1
    WHERE r.return_id = of_return
      AND j.recorded_at > since
      AND (
        j.cancelled
        OR NOT EXISTS (
          SELECT FROM public.journey_return k
          WHERE k.journey_id = j.journey_id AND k.version = j.version AND k.return_id = of_return
        )
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_travel_replanned_since FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_travel_replanned_since TO intake_acts;
