-- Whether the case currently belongs to the caller's authority.
CREATE FUNCTION is_own_case(of_case uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER COST 1000 SET search_path = public, pg_temp AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.reviewed_return r WHERE r.case_ref = of_case AND r.authority = public.own_organisation());
END $$;
REVOKE ALL ON FUNCTION is_own_case FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_own_case TO country_risk_app;
