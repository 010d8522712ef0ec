-- Refuses the resolution of an objection by anyone who decided or re-confirmed the case.
CREATE FUNCTION refuse_own_resolution() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF
    EXISTS (
      SELECT FROM public.decision d
      WHERE d.return_id = NEW.return_id
        AND d.decided_by = NEW.resolved_by
        AND d.revision <= NEW.revision
        AND NOT public.is_retracted(NEW.return_id, d.act_id)
    )
    OR EXISTS (SELECT FROM public.approval a WHERE a.return_id = NEW.return_id AND a.confirmed_by = NEW.resolved_by)
    OR NOT EXISTS (SELECT FROM public.objection o WHERE o.objection_id = NEW.objection_id AND o.return_id = NEW.return_id)
  THEN
    RAISE EXCEPTION 'Whoever decided does not resolve the objection against it'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'objection_resolution_by_another';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_own_resolution FROM PUBLIC;
