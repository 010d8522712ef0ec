-- Whether the caller's partner leads or has confirmed support for a case, and so may report on it.
CREATE FUNCTION may_report_on_case(of_case uuid) RETURNS boolean
LANGUAGE plpgsql STABLE COST 1000 AS $$
BEGIN
  RETURN EXISTS (
    SELECT FROM arrival
    WHERE case_ref = of_case
      AND (
        (organisation = (SELECT own_organisation()) AND (SELECT has_role('partner-coordinator', 'partner-caseworker')))
        OR (by_liaison AND (SELECT has_role('partner-liaison')))
      )
  )
  OR (
    has_role('partner-liaison')
    AND EXISTS (
      SELECT FROM confirmation c
      WHERE c.case_ref = of_case AND (c.said_by IS NOT NULL OR c.organisation <> own_organisation())
    )
  )
  OR (
    has_role('partner-coordinator', 'partner-caseworker')
    AND EXISTS (SELECT FROM confirmation c WHERE c.case_ref = of_case AND c.organisation = own_organisation())
  );
END $$;
