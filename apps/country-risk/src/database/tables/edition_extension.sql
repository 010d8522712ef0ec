ALTER TABLE edition_extension ENABLE ROW LEVEL SECURITY;
CREATE POLICY edition_extension_read ON edition_extension FOR SELECT USING (true);
CREATE POLICY edition_extension_enter ON edition_extension FOR INSERT
  WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY edition_extension_change ON edition_extension FOR UPDATE
  USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));

GRANT SELECT, INSERT, UPDATE (confirmed_source, confirmed_by, confirmed_at) ON edition_extension TO country_risk_app;
