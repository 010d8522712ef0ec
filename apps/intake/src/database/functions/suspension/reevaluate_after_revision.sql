-- Re-evaluates a return's approval at the end of a transaction that revised it.
CREATE FUNCTION reevaluate_after_revision() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.require_read_committed();
  PERFORM public.reevaluate_approvals(ARRAY[NEW.return_id]);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION reevaluate_after_revision FROM PUBLIC;
