-- Allows one resolution per objection. An upheld objection can later be marked answered, but only if has_objection_answer() agrees.
CREATE FUNCTION refuse_unsupported_objection_answer() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  earlier text;
BEGIN
  PERFORM FROM public.planned_return p WHERE p.return_id = NEW.return_id FOR UPDATE;
  earlier := public.objection_outcome(NEW.objection_id);
  IF (
    CASE
      WHEN NEW.outcome = 'answered' THEN earlier IN ('upheld', 'partly-upheld')
      AND public.has_objection_answer(NEW.objection_id)
      ELSE earlier IS NULL
    END
  ) IS NOT TRUE THEN
    RAISE EXCEPTION 'An objection that was found right is answered by new evidence, or by a change of what it is about'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'objection_answered_by_change';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_unsupported_objection_answer FROM PUBLIC;
