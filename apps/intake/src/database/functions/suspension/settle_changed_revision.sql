-- Re-evaluates a return's approval at the end of a transaction that revised it.
CREATE FUNCTION settle_changed_revision() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM public.require_read_committed();
  PERFORM public.settle_approvals(ARRAY[NEW.return_id]);
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION settle_changed_revision FROM PUBLIC;
