-- Whether the caller may edit the partner that offers this service.
CREATE FUNCTION keeps_service(of_service uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM partner_service s WHERE s.partner_service_id = of_service AND keeps_partner(s.partner_id));
END $$;
