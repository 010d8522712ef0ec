-- Whether the caller is a monitor who can see the case.
CREATE FUNCTION is_monitored(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN public.app_has_role('monitor') AND EXISTS (SELECT FROM public.planned_return p WHERE p.return_id = of_return);
END $$;
REVOKE ALL ON FUNCTION is_monitored FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_monitored TO intake_acts;
