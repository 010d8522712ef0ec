-- Whether the approval is suspended and the person has not left. Partners cannot read the case itself.
CREATE FUNCTION is_approval_suspended(of_case uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.support_case c WHERE c.case_ref = of_case AND c.phase = 'suspended');
END $$;
REVOKE ALL ON FUNCTION is_approval_suspended FROM PUBLIC;
GRANT EXECUTE ON FUNCTION is_approval_suspended TO reintegration_partner_app;
