-- Suspends an approval with its causes and updates the case's state.
CREATE FUNCTION suspend_approval(of_return uuid, of_approval uuid, causes text[]) RETURNS void
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  INSERT INTO public.approval_suspension (approval_id, return_id, causes, suspended_at)
  VALUES (of_approval, of_return, causes, public.guard_now())
  ON CONFLICT DO NOTHING;
  UPDATE public.planned_return p
  SET state = 'suspended',
    state_reasons = causes,
    state_as_of = public.guard_now(),
    state_since = public.guard_now(),
    next_change_at = public.guard_now()
  WHERE p.return_id = of_return AND p.state IN ('approved', 'under-review', 'blocked', 'awaiting-support', 'ready-for-decision');
END $$;
REVOKE ALL ON FUNCTION suspend_approval FROM PUBLIC;
