-- Returns the working calendar of the caller's organisation, or no row if it has none.
CREATE FUNCTION own_calendar() RETURNS TABLE (time_zone text, weekend integer[], holidays date[])
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY
  SELECT c.time_zone, c.weekend, c.holidays
  FROM public.organisation_calendar c
  WHERE c.organisation = current_setting('app.organisation', true);
END $$;
REVOKE ALL ON FUNCTION own_calendar FROM PUBLIC;
GRANT EXECUTE ON FUNCTION own_calendar TO intake_acts;
