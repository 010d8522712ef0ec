ALTER TABLE region_override ENABLE ROW LEVEL SECURITY;
CREATE POLICY region_override_change ON region_override FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY region_override_enter ON region_override FOR INSERT
  WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY region_override_read ON region_override FOR SELECT USING (true);

GRANT SELECT, INSERT, UPDATE ON region_override TO country_risk_app;
