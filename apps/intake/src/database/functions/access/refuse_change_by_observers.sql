-- Refuses changes to a case by partners and monitors.
CREATE FUNCTION refuse_change_by_observers() RETURNS trigger
LANGUAGE plpgsql SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  IF current_setting('app.roles', true) LIKE '%partner-%' OR app_has_role('monitor') THEN
    RAISE EXCEPTION 'Neither partners nor monitors change a case' USING ERRCODE = 'insufficient_privilege';
  END IF;
  RETURN NEW;
END $$;
REVOKE ALL ON FUNCTION refuse_change_by_observers FROM PUBLIC;
