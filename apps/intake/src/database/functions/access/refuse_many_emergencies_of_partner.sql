-- Limits a partner to emergency access to 20 cases a day, because a coordinator can create further accounts.
CREATE FUNCTION refuse_many_emergencies_of_partner() RETURNS trigger
LANGUAGE plpgsql SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  PERFORM pg_advisory_xact_lock(hashtext('emergency-access'));
  IF (
    SELECT count(DISTINCT e.return_id)
    FROM public.emergency_access e
      JOIN public.act a USING (act_id)
    WHERE e.opened_at > NEW.opened_at - interval '24 hours'
      AND e.return_id <> NEW.return_id
      AND a.organisation = (SELECT organisation FROM public.act WHERE act_id = NEW.act_id)
  ) >= 20 THEN
    RAISE EXCEPTION 'A partner opens at most 20 cases a day in an emergency'
      USING ERRCODE = 'check_violation', CONSTRAINT = 'emergency_access_few_of_partner';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_many_emergencies_of_partner FROM PUBLIC;
