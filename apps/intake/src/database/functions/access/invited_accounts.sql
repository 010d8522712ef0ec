-- Lists the roles and hashed accounts with access to these cases, for routing alerts.
CREATE FUNCTION invited_accounts(refs uuid[]) RETURNS TABLE (case_ref uuid, role text, account text)
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp SET plan_cache_mode = force_generic_plan AS $$
BEGIN
  RETURN QUERY SELECT p.case_ref, i.role, left(encode(sha256(convert_to(i.user_id, 'UTF8')), 'hex'), 16)
    FROM public.planned_return p
      JOIN public.case_access i USING (return_id)
    WHERE p.case_ref = ANY (refs) AND i.ended_at IS NULL
    ORDER BY 1, 2, 3;
END $$;
REVOKE ALL ON FUNCTION invited_accounts FROM PUBLIC;
GRANT EXECUTE ON FUNCTION invited_accounts TO intake_acts, intake_projections, intake_worker;
