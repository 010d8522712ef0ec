-- Checks the closing time again under the case's lock, in case it was reopened and closed meanwhile.
CREATE FUNCTION is_still_closed_before(of_return uuid, closed_before timestamptz) RETURNS boolean
LANGUAGE plpgsql COST 10000 SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM FROM public.planned_return p WHERE p.return_id = of_return FOR SHARE;
  RETURN (
    SELECT max(c.recorded_at)
    FROM public.closing c
    WHERE c.return_id = of_return AND NOT public.is_retracted(c.return_id, c.act_id)
  ) <= closed_before;
END $$;
REVOKE ALL ON FUNCTION is_still_closed_before FROM PUBLIC;
