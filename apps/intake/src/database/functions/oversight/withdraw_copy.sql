-- Withdraws a document copy that was sent to a monitor by mistake, unless the case is under a legal hold.
CREATE FUNCTION withdraw_copy(of_return uuid, of_call uuid) RETURNS uuid
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  withdrawn uuid;
BEGIN
  -- An erased copy is not requested again.
  SELECT c.file_id
  INTO withdrawn
  FROM public.document_call c
    JOIN public.planned_return p USING (return_id)
    JOIN public.case_key k USING (return_id)
  WHERE c.return_id = of_return
    AND c.document_call_id = of_call
    AND c.sealed IS NOT NULL
    AND p.organisation = current_setting('app.organisation', true)
    AND (public.app_has_role('officer') OR public.app_has_role('senior-officer'))
  FOR UPDATE OF c;
  IF NOT FOUND THEN
    RETURN NULL;
  END IF;
  -- The proceedings may concern this copy and the user who supplied it.
  IF 'legal' = ANY (public.retention_holds(of_return)) THEN
    RAISE EXCEPTION 'The file is under a legal hold' USING ERRCODE = 'check_violation', CONSTRAINT = 'copy_not_held';
  END IF;
  UPDATE public.document_call c
  SET supplied_at = NULL,
    redacted = NULL,
    file_id = NULL,
    sealed = NULL,
    is_report = false,
    is_apart = false
  WHERE c.document_call_id = of_call;
  -- The file is then cleaned up like an incomplete upload.
  UPDATE public.stored_file s SET state = 'receiving' WHERE s.file_id = withdrawn;
  RETURN withdrawn;
END $$;
REVOKE ALL ON FUNCTION withdraw_copy FROM PUBLIC;
GRANT EXECUTE ON FUNCTION withdraw_copy TO intake_acts;
