ALTER TABLE profile_version ENABLE ROW LEVEL SECURITY;
CREATE POLICY profile_version_change ON profile_version FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY profile_version_enter ON profile_version FOR INSERT
  WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY profile_version_read ON profile_version FOR SELECT USING (true);

GRANT SELECT, INSERT ON profile_version TO country_risk_app;
