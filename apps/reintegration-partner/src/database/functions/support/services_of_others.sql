-- Returns the services that other partners have confirmed in a case, so that a partner is not asked for them. It does not say which partners.
CREATE FUNCTION services_of_others(of_case uuid, of_partner uuid) RETURNS text[]
LANGUAGE plpgsql STABLE SECURITY DEFINER SET search_path = public, pg_temp AS $$
BEGIN
  RETURN ARRAY(
    SELECT unnest(k.services) FROM public.confirmation k
    WHERE k.case_ref = of_case AND k.partner_id <> of_partner AND k.state IN ('standing', 'awaiting-call-back', 'moved')
  );
END $$;
REVOKE ALL ON FUNCTION services_of_others FROM PUBLIC;
GRANT EXECUTE ON FUNCTION services_of_others TO reintegration_partner_app;
