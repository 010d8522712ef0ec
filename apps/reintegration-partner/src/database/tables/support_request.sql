ALTER TABLE support_request ENABLE ROW LEVEL SECURITY;
CREATE POLICY support_request_seen ON support_request FOR SELECT
  USING (
    authority = (SELECT own_organisation())
    AND (SELECT has_role('officer', 'senior-officer'))
    AND sees_case(case_ref)
    OR (SELECT has_role('monitor'))
    AND authority NOT IN ((SELECT own_organisation()), '(host)')
    OR (SELECT has_role('partner-coordinator', 'partner-caseworker', 'partner-liaison'))
    AND was_offered(support_request_id, case_ref)
  );
CREATE POLICY support_request_system ON support_request USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON support_request TO reintegration_partner_app;
