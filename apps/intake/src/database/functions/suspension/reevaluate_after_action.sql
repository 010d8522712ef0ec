-- Locks the return of a new row and re-evaluates its approval.
CREATE FUNCTION reevaluate_after_action() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.require_read_committed();
  PERFORM FROM public.planned_return p WHERE p.return_id = NEW.return_id FOR UPDATE;
  UPDATE public.planned_return p SET guard_version = p.guard_version + 1 WHERE p.return_id = NEW.return_id;
  PERFORM public.reevaluate_approvals(ARRAY[NEW.return_id]);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION reevaluate_after_action FROM PUBLIC;
