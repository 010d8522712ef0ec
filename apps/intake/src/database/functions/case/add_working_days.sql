-- Adds working days (Monday to Friday, UTC) and keeps the time of day.
CREATE FUNCTION add_working_days(since timestamptz, days integer) RETURNS timestamptz
LANGUAGE plpgsql IMMUTABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  at timestamp := since AT TIME ZONE 'UTC';
  remaining int := days;
BEGIN
  WHILE remaining > 0 LOOP
    at := at + interval '1 day';
    IF extract(isodow FROM at) < 6 THEN
      remaining := remaining - 1;
    END IF;
  END LOOP;
  RETURN at AT TIME ZONE 'UTC';
END $$;
REVOKE ALL ON FUNCTION add_working_days FROM PUBLIC;
