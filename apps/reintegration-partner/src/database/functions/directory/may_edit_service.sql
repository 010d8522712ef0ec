-- Whether the caller may edit the partner that offers this service.
CREATE FUNCTION may_edit_service(of_service uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (SELECT FROM partner_service s WHERE s.partner_service_id = of_service AND may_edit_partner(s.partner_id));
END $$;
