-- Refuses a signature or approval while consent_obstacles() finds a blocking condition.
CREATE FUNCTION refuse_without_consent() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
DECLARE
  obstacles text[];
BEGIN
  PERFORM FROM public.planned_return p WHERE p.return_id = NEW.return_id FOR UPDATE;
  obstacles := public.consent_obstacles(NEW.return_id);
  IF cardinality(obstacles) > 0 THEN
    RAISE EXCEPTION 'The return is not cleared: %', array_to_string(obstacles, ', ')
      USING ERRCODE = 'check_violation', CONSTRAINT = 'decision_cleared';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_without_consent FROM PUBLIC;
