ALTER TABLE indicator_import_job ENABLE ROW LEVEL SECURITY;
CREATE POLICY indicator_import_job_change ON indicator_import_job FOR UPDATE
  USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY indicator_import_job_enter ON indicator_import_job FOR INSERT
  WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY indicator_import_job_read ON indicator_import_job FOR SELECT USING (true);

GRANT SELECT, INSERT, UPDATE ON indicator_import_job TO country_risk_app;
