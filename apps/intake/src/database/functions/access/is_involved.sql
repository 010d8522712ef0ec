-- Whether the caller is an external user invited to the case, or a partner with an active support confirmation for it.
-- It runs as the owner, so that policies do not call each other.
CREATE FUNCTION is_involved(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.case_access a
    WHERE a.return_id = of_return
      AND a.ended_at IS NULL
      AND a.user_id = current_setting('app.user_id', true)
      AND public.app_has_role(a.role)
  )
  OR (
    current_setting('app.roles', true) LIKE '%partner-%'
    AND EXISTS (
      SELECT FROM public.support_confirmation c
      WHERE c.return_id = of_return AND c.status = 'standing' AND c.organisation = current_setting('app.organisation', true)
    )
  );
END $$;
REVOKE ALL ON FUNCTION is_involved FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_involved TO intake_acts;
