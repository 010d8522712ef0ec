-- Locks the returns whose rows a statement changed and re-evaluates their approvals.
CREATE FUNCTION reevaluate_changed_returns() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  ids uuid[];
BEGIN
  ids := ARRAY(SELECT DISTINCT c.return_id FROM changed c ORDER BY 1);
  IF cardinality(ids) = 0 THEN
    RETURN NULL;
  END IF;
  PERFORM public.require_read_committed();
  PERFORM FROM public.planned_return p WHERE p.return_id = ANY (ids) ORDER BY p.return_id FOR UPDATE;
  UPDATE public.planned_return p SET guard_version = p.guard_version + 1 WHERE p.return_id = ANY (ids);
  PERFORM public.reevaluate_approvals(ids);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION reevaluate_changed_returns FROM PUBLIC;
