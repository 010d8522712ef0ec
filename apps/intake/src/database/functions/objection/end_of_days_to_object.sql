-- Returns the end of the last working day of an objection period, in the authority's time zone.
-- A calendar never makes it shorter than Monday to Friday would.
CREATE FUNCTION end_of_days_to_object(of_return uuid, since timestamptz, days integer) RETURNS timestamptz
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  c record;
  told date;
BEGIN
  SELECT * INTO c FROM public.calendar_of(of_return);
  told := (since AT TIME ZONE c.time_zone)::date;
  RETURN (
    greatest(public.working_day_after(told, days, c.weekend, c.holidays), public.working_day_after(told, days, '{6,7}', '{}')) + 1
  )::timestamp AT TIME ZONE c.time_zone;
END $$;
REVOKE ALL ON FUNCTION end_of_days_to_object FROM PUBLIC;
