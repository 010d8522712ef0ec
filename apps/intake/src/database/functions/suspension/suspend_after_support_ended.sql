-- Suspends an approval when a support confirmation that it relied on ends, even if another partner now covers the service.
-- Nobody has decided on that partner yet.
CREATE FUNCTION suspend_after_support_ended() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  a public.approval;
BEGIN
  PERFORM public.require_read_committed();
  PERFORM FROM public.planned_return p WHERE p.return_id = NEW.return_id FOR UPDATE;
  -- If a service is now uncovered, this names it as the cause.
  PERFORM public.reevaluate_approvals(ARRAY[NEW.return_id]);
  SELECT x.* INTO a FROM public.approval x WHERE x.return_id = NEW.return_id ORDER BY x.seq DESC LIMIT 1;
  IF OLD.services && a.required_services
    AND (public.active_departure(NEW.return_id)).departure_id IS NULL
    AND NOT EXISTS (SELECT FROM public.approval_suspension s WHERE s.return_id = a.return_id AND s.approval_id = a.approval_id)
  THEN
    PERFORM public.suspend_approval(NEW.return_id, a.approval_id, '{G-06}');
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION suspend_after_support_ended FROM PUBLIC;
