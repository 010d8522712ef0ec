-- Suspends the approval of a case that is refused, withdrawn or closed. The trigger's argument is the cause.
CREATE FUNCTION suspend_ended_case() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  a uuid;
BEGIN
  PERFORM public.require_read_committed();
  PERFORM FROM public.planned_return p WHERE p.return_id = NEW.return_id FOR UPDATE;
  UPDATE public.planned_return p SET guard_version = p.guard_version + 1 WHERE p.return_id = NEW.return_id;
  SELECT x.approval_id INTO a FROM public.approval x WHERE x.return_id = NEW.return_id ORDER BY x.seq DESC LIMIT 1;
  IF a IS NOT NULL THEN
    PERFORM public.suspend_approval(NEW.return_id, a, ARRAY[TG_ARGV[0]]);
  END IF;
  RETURN NULL;
END $$;
REVOKE ALL ON FUNCTION suspend_ended_case FROM PUBLIC;
