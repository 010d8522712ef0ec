-- Cancels a waiting erasure if its case was reopened or a retention hold now applies. Returns whether it did.
CREATE FUNCTION lapse_erasure(of_erasure uuid) RETURNS boolean
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  is_open boolean;
BEGIN
  PERFORM pg_advisory_xact_lock(hashtext('erasure'));
  -- The lock lasts while the same transaction erases.
  SELECT p.state <> 'closed' AND e.part <> 'reports'
  INTO is_open
  FROM public.erasure e
    JOIN public.planned_return p USING (return_id)
  WHERE e.erasure_id = of_erasure AND e.part IN ('file', 'person', 'reports')
  FOR UPDATE OF p;
  DELETE FROM public.erasure e
  WHERE e.erasure_id = of_erasure
    AND e.cause = 'retention'
    AND e.contents_erased_at IS NULL
    AND e.part IN ('file', 'person', 'reports')
    AND public.retention_hold(e.return_id) IS NOT NULL;
  IF FOUND THEN
    RETURN true;
  END IF;
  DELETE FROM public.erasure e
  WHERE e.erasure_id = of_erasure
    AND is_open
    AND e.contents_erased_at IS NULL
    AND NOT EXISTS (SELECT FROM public.person n WHERE n.person_ref = e.person_ref AND n.left_at IS NOT NULL);
  RETURN FOUND;
END $$;
REVOKE ALL ON FUNCTION lapse_erasure FROM PUBLIC;
GRANT EXECUTE ON FUNCTION lapse_erasure TO intake_worker;
