-- Whether the caller may answer for a partner on a case, as its coordinator or as a liaison.
CREATE FUNCTION answers_for(of_case uuid, of_partner uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM offer o
    WHERE o.case_ref = of_case
      AND o.partner_id = of_partner
      AND ((o.organisation = own_organisation() AND has_role('partner-coordinator')) OR (o.by_liaison AND has_role('partner-liaison')))
  );
END $$;
