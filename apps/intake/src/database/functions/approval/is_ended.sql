-- Whether the return was closed, withdrawn or refused, or the person has departed.
CREATE FUNCTION is_ended(of_return uuid) RETURNS boolean
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.closing x WHERE x.return_id = of_return AND NOT public.is_retracted(of_return, x.act_id))
  OR EXISTS (SELECT FROM public.withdrawal x WHERE x.return_id = of_return AND NOT public.is_retracted(of_return, x.act_id))
  OR EXISTS (
    SELECT FROM public.decision x
      JOIN public.planned_return p ON p.return_id = x.return_id AND p.revision = public.refused_through(x.return_id, x.revision)
    WHERE x.return_id = of_return AND x.outcome = 'refuse' AND NOT public.is_retracted(of_return, x.act_id)
  )
  OR (public.active_departure(of_return)).departure_id IS NOT NULL;
END $$;
REVOKE ALL ON FUNCTION is_ended FROM PUBLIC;
