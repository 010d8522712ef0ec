ALTER TABLE reviewed_return ENABLE ROW LEVEL SECURITY;
CREATE POLICY reviewed_return_counted ON reviewed_return FOR SELECT USING ((SELECT has_role('analyst')));
CREATE POLICY reviewed_return_system ON reviewed_return USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON reviewed_return TO country_risk_app;
