-- Refuses a departure unless every traveller is identified. Otherwise a refused person could leave on a second, anonymous case.
CREATE FUNCTION refuse_nameless_departure() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF NOT public.are_all_identified(NEW.return_id) THEN
    RAISE EXCEPTION 'The departure is not cleared: not-identified' USING ERRCODE = 'check_violation', CONSTRAINT = 'departure_cleared';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_nameless_departure FROM PUBLIC;
