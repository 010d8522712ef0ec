-- Whether a reopened case had a disclosure that was erased at closing. It keeps protecting the person until they are asked again.
CREATE FUNCTION disclosed_before(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.erasure e
      CROSS JOIN LATERAL (
        SELECT v.facts
        FROM public.return_revision v
        WHERE v.return_id = e.return_id AND v.recorded_at <= e.contents_erased_at
        ORDER BY v.revision DESC
        LIMIT 1
      ) r
    WHERE e.return_id = of_return AND e.part = 'disclosures' AND r.facts ->> 'exposedGroup' = 'yes'
  );
END $$;
REVOKE ALL ON FUNCTION disclosed_before FROM PUBLIC;
GRANT EXECUTE ON FUNCTION disclosed_before TO intake_acts;
