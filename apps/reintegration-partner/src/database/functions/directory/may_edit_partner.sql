-- Whether the caller is an operator or this partner's coordinator.
CREATE FUNCTION may_edit_partner(of_partner uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN has_role('operator')
  OR (
    has_role('partner-coordinator')
    AND EXISTS (SELECT FROM partner p WHERE p.partner_id = of_partner AND p.organisation = own_organisation())
  );
END $$;
