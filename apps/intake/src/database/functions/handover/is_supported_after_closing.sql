-- Whether the case was closed after departure for one of these reasons, and visits are still due. This ends a month after the year of
-- follow-up (T-11).
CREATE FUNCTION is_supported_after_closing(of_return uuid, reasons text[]) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN (
    EXISTS (SELECT FROM public.planned_return p WHERE p.return_id = of_return AND p.state = 'closed')
    AND (
      SELECT bool_and(c.reason = ANY (reasons))
      FROM public.closing c
      WHERE c.return_id = of_return AND NOT public.is_retracted(of_return, c.act_id)
    )
    AND (public.active_departure(of_return)).departed_at > public.guard_now() - interval '13 months'
    AND NOT EXISTS (SELECT FROM public.erasure e WHERE e.return_id = of_return AND e.part = 'file')
  ) IS TRUE;
END $$;
REVOKE ALL ON FUNCTION is_supported_after_closing FROM PUBLIC;
