-- Whether the case belongs to the caller's authority, or the caller was granted access.
CREATE FUNCTION is_own_or_invited(of_return uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM public.planned_return p
    WHERE p.return_id = of_return
      AND (
        p.organisation = current_setting('app.organisation', true)
        OR EXISTS (
          SELECT FROM public.case_access a
          WHERE a.return_id = p.return_id AND a.user_id = current_setting('app.user_id', true) AND a.ended_at IS NULL
        )
      )
  );
END $$;
REVOKE ALL ON FUNCTION is_own_or_invited FROM PUBLIC;
