-- Whether the caller has unexpired emergency access to the case.
CREATE FUNCTION is_open_in_emergency(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.emergency_access e
    WHERE e.return_id = of_return AND e.user_id = current_setting('app.user_id', true) AND e.expires_at > public.guard_now()
  );
END $$;
REVOKE ALL ON FUNCTION is_open_in_emergency FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_open_in_emergency TO intake_acts;
