-- Has the worker derive a case's state again once a file gives content to evidence that lacked it.
CREATE FUNCTION rederive_after_file() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  UPDATE public.planned_return p
  SET next_change_at = public.guard_now()
  WHERE p.return_id IN (
    SELECT x.return_id
    FROM public.planned_return x
    WHERE x.return_id IN (SELECT f.return_id FROM filed f)
      AND (x.state IN ('ready-for-decision', 'suspended') OR 'G-15' = ANY (x.state_reasons))
    ORDER BY x.return_id
    FOR NO KEY UPDATE
  );
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION rederive_after_file FROM PUBLIC;
