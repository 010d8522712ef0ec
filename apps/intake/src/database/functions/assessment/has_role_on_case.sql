-- Whether the caller has one of the staff roles in the case's authority, or was invited to the case in one of the invited roles.
CREATE FUNCTION has_role_on_case(of_return uuid, staff_roles text[], invited_roles text[]) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN NOT public.app_has_role('monitor') AND EXISTS (
    SELECT FROM public.planned_return p
    WHERE p.return_id = of_return
      AND (
        p.organisation = current_setting('app.organisation', true) AND string_to_array(current_setting('app.roles', true), ',') && staff_roles
        OR EXISTS (
          SELECT FROM public.case_access a
          WHERE a.return_id = of_return
            AND a.user_id = current_setting('app.user_id', true)
            AND a.ended_at IS NULL
            AND a.role = ANY (invited_roles)
            AND public.app_has_role(a.role)
        )
      )
  );
END $$;
REVOKE ALL ON FUNCTION has_role_on_case FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_role_on_case TO intake_acts;
