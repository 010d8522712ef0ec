ALTER TABLE import_source ENABLE ROW LEVEL SECURITY;
CREATE POLICY import_source_own ON import_source TO intake_acts
  USING (
    organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT app_has_role('officer') OR app_has_role('senior-officer'))
  );
CREATE POLICY import_source_for_nobody ON import_source AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (reading) ON import_source TO intake_acts;
