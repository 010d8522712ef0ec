-- Refuses to erase a traveller of an open case.
-- An erasure planned by retention is skipped instead, so that the rest of its batch continues.
CREATE FUNCTION refuse_erasing_open_case() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  is_open boolean;
BEGIN
  SELECT p.state <> 'closed' INTO is_open FROM public.planned_return p WHERE p.return_id = NEW.return_id FOR SHARE;
  IF is_open AND NOT EXISTS (SELECT FROM public.person n WHERE n.person_ref = NEW.person_ref AND n.left_at IS NOT NULL) THEN
    IF NEW.cause = 'retention' THEN
      RETURN NULL;
    END IF;
    RAISE EXCEPTION 'Who travels on an open case is not erased' USING ERRCODE = 'check_violation', CONSTRAINT = 'erasure_of_closed';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_erasing_open_case FROM PUBLIC;
