-- Whether an account still has access to another open case, of any authority.
CREATE FUNCTION has_access_elsewhere(account text, of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.case_access a
      JOIN public.planned_return p USING (return_id)
    WHERE a.user_id = account AND a.ended_at IS NULL AND a.return_id <> of_return AND p.state NOT IN ('closed', 'withdrawn')
  );
END $$;
REVOKE ALL ON FUNCTION has_access_elsewhere FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_access_elsewhere TO intake_acts;
