-- Refuses evidence for a revision that never becomes current. The guards would read it, but no review would.
CREATE FUNCTION refuse_evidence_ahead() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT pg_has_role(session_user, current_user, 'MEMBER')
    AND NEW.revision > (SELECT p.revision FROM public.planned_return p WHERE p.return_id = NEW.return_id)
  THEN
    RAISE EXCEPTION 'The revision of a paper becomes current with it' USING ERRCODE = 'check_violation', CONSTRAINT = TG_NAME;
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION refuse_evidence_ahead FROM PUBLIC;
