-- Whether another organisation planned this journey. A journey stays with its planner when a case is transferred.
CREATE FUNCTION is_journey_of_others(of_journey uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.journey j
    WHERE j.journey_id = of_journey AND j.organisation IS DISTINCT FROM current_setting('app.organisation', true)
  );
END $$;
REVOKE ALL ON FUNCTION is_journey_of_others FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_journey_of_others TO intake_acts;
