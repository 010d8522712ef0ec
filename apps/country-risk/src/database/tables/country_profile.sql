ALTER TABLE country_profile ENABLE ROW LEVEL SECURITY;
CREATE POLICY country_profile_change ON country_profile FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY country_profile_enter ON country_profile FOR INSERT
  WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY country_profile_read ON country_profile FOR SELECT USING (true);

GRANT SELECT, INSERT, UPDATE ON country_profile TO country_risk_app;
