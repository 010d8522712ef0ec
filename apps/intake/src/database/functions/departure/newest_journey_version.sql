-- Returns the newest version number of a journey.
CREATE FUNCTION newest_journey_version(of_journey uuid) RETURNS integer
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (SELECT max(j.version) FROM public.journey j WHERE j.journey_id = of_journey);
END $$;
REVOKE ALL ON FUNCTION newest_journey_version FROM PUBLIC;
GRANT EXECUTE ON FUNCTION newest_journey_version TO intake_acts, intake_projections, intake_worker;
