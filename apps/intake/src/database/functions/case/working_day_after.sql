-- Returns the date a number of working days later in a given calendar.
-- It stops after 366 days off, so that a calendar without working days cannot loop forever.
CREATE FUNCTION working_day_after(told date, days integer, weekend integer[], holidays date[]) RETURNS date
LANGUAGE plpgsql IMMUTABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  day date := told;
  remaining int := days;
  off int := 0;
BEGIN
  WHILE remaining > 0
  AND off < 366 LOOP
    day := day + 1;
    IF extract(isodow FROM day)::int = ANY (weekend) OR day = ANY (holidays) THEN
      off := off + 1;
    ELSE
      remaining := remaining - 1;
    END IF;
  END LOOP;
  RETURN day;
END $$;
REVOKE ALL ON FUNCTION working_day_after FROM PUBLIC;
