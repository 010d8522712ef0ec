-- Whether the policies let the caller see a partner's service.
CREATE FUNCTION sees_service(of_service uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM partner_service s WHERE s.partner_service_id = of_service);
END $$;
