ALTER TABLE risk_review ENABLE ROW LEVEL SECURITY;
CREATE POLICY risk_review_seen ON risk_review FOR SELECT USING (NOT (SELECT acts_for_the_system()) AND sees_input(case_ref, revision));
CREATE POLICY risk_review_system ON risk_review USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT ON risk_review TO country_risk_app;
