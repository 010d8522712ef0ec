-- Stores newer versions of organisations' calendars.
-- Old time zone names that browsers still offer are translated, and unknown ones become UTC.
-- Recent and imminent holidays stay, because letters already sent rely on them.
CREATE FUNCTION store_calendars(calendars jsonb) RETURNS void
LANGUAGE sql SECURITY DEFINER SET search_path = public, pg_temp AS $$
  INSERT INTO public.organisation_calendar AS c (organisation, version, time_zone, weekend, holidays)
  SELECT r.organisation, r."calendarVersion", coalesce(z.name, 'UTC'), r.weekend, r.holidays
  FROM jsonb_to_recordset(calendars) AS r (organisation text, "calendarVersion" int, "timeZone" text, weekend int[], holidays date[])
    LEFT JOIN pg_timezone_names z
      ON lower(z.name) = lower(
        coalesce(
          '{
            "Africa/Asmera":"Africa/Nairobi", "America/Buenos_Aires":"America/Argentina/Buenos_Aires",
            "America/Catamarca":"America/Argentina/Catamarca", "America/Coral_Harbour":"America/Panama",
            "America/Cordoba":"America/Argentina/Cordoba", "America/Godthab":"America/Nuuk",
            "America/Indianapolis":"America/Indiana/Indianapolis", "America/Jujuy":"America/Argentina/Jujuy",
            "America/Louisville":"America/Kentucky/Louisville", "America/Mendoza":"America/Argentina/Mendoza",
            "Asia/Calcutta":"Asia/Kolkata", "Asia/Katmandu":"Asia/Kathmandu", "Asia/Rangoon":"Asia/Yangon",
            "Asia/Saigon":"Asia/Ho_Chi_Minh", "Atlantic/Faeroe":"Atlantic/Faroe", "Europe/Kiev":"Europe/Kyiv",
            "Pacific/Enderbury":"Pacific/Kanton", "Pacific/Ponape":"Pacific/Guadalcanal", "Pacific/Truk":"Pacific/Port_Moresby"
          }'::jsonb ->> r."timeZone",
          r."timeZone"
        )
      )
  ORDER BY 1
  ON CONFLICT (organisation) DO UPDATE
    SET version = excluded.version,
      time_zone = excluded.time_zone,
      weekend = excluded.weekend,
      holidays = ARRAY(
        SELECT unnest(excluded.holidays)
        UNION
        SELECT day FROM unnest(c.holidays) day WHERE day - guard_now()::date BETWEEN -60 AND 31
      )
      WHERE excluded.version > c.version
$$;
REVOKE ALL ON FUNCTION store_calendars FROM PUBLIC;
GRANT EXECUTE ON FUNCTION store_calendars TO intake_projections;
