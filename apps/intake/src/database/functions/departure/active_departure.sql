-- Returns the departure that was not retracted, aborted or turned back, or a row of nulls.
CREATE FUNCTION active_departure(of_return uuid) RETURNS departure
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  d public.departure;
BEGIN
  SELECT x.*
  INTO d
  FROM public.departure x
  WHERE x.return_id = of_return
    AND NOT public.is_retracted(of_return, x.act_id)
    AND NOT EXISTS (
      SELECT FROM public.departure_event e
      WHERE e.return_id = of_return
        AND e.departure_id = x.departure_id
        AND e.kind <> 'diverted'
        AND NOT public.is_retracted(of_return, e.act_id)
    )
  ORDER BY x.recorded_at DESC, x.departure_id DESC
  LIMIT 1;
  RETURN d;
END $$;
REVOKE ALL ON FUNCTION active_departure FROM PUBLIC;
GRANT EXECUTE ON FUNCTION active_departure TO intake_projections, intake_acts, intake_worker;
