ALTER TABLE support_case ENABLE ROW LEVEL SECURITY;
CREATE POLICY support_case_seen ON support_case FOR SELECT
  USING (
    (SELECT acts_for_the_system())
    OR (SELECT has_role('monitor'))
    AND authority NOT IN ((SELECT own_organisation()), '(host)')
    OR authority = (SELECT own_organisation())
    AND (SELECT has_role('officer', 'senior-officer'))
  );
CREATE POLICY support_case_system ON support_case USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON support_case TO reintegration_partner_app;
