-- Limits a person to emergency access to five cases a day, which prevents collecting names.
CREATE FUNCTION refuse_many_emergencies() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(hashtext('emergency-access'));
  IF (
    SELECT count(DISTINCT e.return_id)
    FROM public.emergency_access e
    WHERE e.opened_at > NEW.opened_at - interval '24 hours'
      AND e.return_id <> NEW.return_id
      AND (e.user_id = NEW.user_id OR public.is_same_person(e.user_id, NEW.user_id))
  ) >= 5 THEN
    RAISE EXCEPTION 'An account opens at most 5 cases a day in an emergency'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'emergency_access_few';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_many_emergencies FROM PUBLIC;
