-- Whether the person has departed. Every supporting partner may then report danger, although only the lead partner sees the arrival.
CREATE FUNCTION has_departed(of_case uuid) RETURNS boolean
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  RETURN EXISTS (SELECT FROM public.arrival a WHERE a.case_ref = of_case AND a.state <> 'called-off');
END $$;
REVOKE ALL ON FUNCTION has_departed FROM PUBLIC;
GRANT EXECUTE ON FUNCTION has_departed TO reintegration_partner_app;
