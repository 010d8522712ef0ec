-- Lists the services of the safety plan that a report asks about: `onArrival` or `onFollowUp`. Partners cannot read the case's own row.
CREATE FUNCTION safety_measures(of_case uuid, report text) RETURNS text[]
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  RETURN ARRAY(SELECT jsonb_array_elements_text(c.safety_measures -> report) FROM public.support_case c WHERE c.case_ref = of_case);
END $$;
REVOKE ALL ON FUNCTION safety_measures FROM PUBLIC;
GRANT EXECUTE ON FUNCTION safety_measures TO reintegration_partner_app;
