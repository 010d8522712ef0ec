ALTER TABLE review_input ENABLE ROW LEVEL SECURITY;
CREATE POLICY review_input_seen ON review_input FOR SELECT
  USING (
    (SELECT has_role('monitor', 'auditor'))
    AND authority <> (SELECT own_organisation())
    OR authority = (SELECT own_organisation())
    AND (SELECT has_role('officer', 'senior-officer'))
    AND is_own_case(case_ref)
  );
CREATE POLICY review_input_system ON review_input USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT ON review_input TO country_risk_app;
