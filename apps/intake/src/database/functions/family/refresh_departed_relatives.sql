-- Schedules a state refresh for the departed parent or child of these returns.
CREATE FUNCTION refresh_departed_relatives(returns uuid[]) RETURNS void
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.planned_return o
  SET next_change_at = least(o.next_change_at, public.guard_now())
  FROM public.planned_return p
  WHERE p.return_id = ANY (returns)
    AND o.party_id = p.party_id
    AND o.state IN ('departed', 'arrived')
    AND (public.named_parent(o.return_id) = p.case_ref OR public.named_parent(p.return_id) = o.case_ref);
END $$;
REVOKE ALL ON FUNCTION refresh_departed_relatives FROM PUBLIC;
GRANT EXECUTE ON FUNCTION refresh_departed_relatives TO intake_acts, intake_projections, intake_worker;
