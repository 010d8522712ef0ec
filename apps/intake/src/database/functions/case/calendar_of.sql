-- Returns the working calendar of a return's authority. The default is Monday to Friday in UTC.
CREATE FUNCTION calendar_of(of_return uuid, OUT time_zone text, OUT weekend integer[], OUT holidays date[]) RETURNS record
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  SELECT coalesce(c.time_zone, 'UTC'), coalesce(c.weekend, '{6,7}'), coalesce(c.holidays, '{}')
  FROM public.planned_return p
    LEFT JOIN public.organisation_calendar c USING (organisation)
  WHERE p.return_id = of_return
  INTO time_zone, weekend, holidays;
END $$;
REVOKE ALL ON FUNCTION calendar_of FROM PUBLIC;
GRANT EXECUTE ON FUNCTION calendar_of TO intake_acts;
