ALTER TABLE indicator_value ENABLE ROW LEVEL SECURITY;
CREATE POLICY indicator_value_change ON indicator_value FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY indicator_value_enter ON indicator_value FOR INSERT
  WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY indicator_value_read ON indicator_value FOR SELECT USING (true);

GRANT SELECT, INSERT ON indicator_value TO country_risk_app;
