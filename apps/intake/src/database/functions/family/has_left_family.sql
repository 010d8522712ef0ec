-- Whether relatives no longer wait for this return: it is closed for a reason other than the person staying or dying, or another case
-- replaced it.
CREATE FUNCTION has_left_family(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  closed_for text;
BEGIN
  SELECT c.reason
  INTO closed_for
  FROM public.closing c
  WHERE c.return_id = of_return AND NOT public.is_retracted(of_return, c.act_id)
  ORDER BY c.recorded_at DESC
  LIMIT 1;
  IF closed_for IS NULL THEN
    RETURN false;
  END IF;
  RETURN closed_for NOT IN ('refusal-final', 'withdrawn', 'death') OR public.is_replaced_case(of_return);
END $$;
REVOKE ALL ON FUNCTION has_left_family FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_left_family TO intake_acts;
