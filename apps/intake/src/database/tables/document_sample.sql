ALTER TABLE document_sample ENABLE ROW LEVEL SECURITY;
CREATE POLICY document_sample_close ON document_sample TO intake_worker USING (true);
CREATE POLICY document_sample_read ON document_sample FOR SELECT TO intake_acts
  USING ((SELECT app_has_role('monitor')) OR (SELECT app_has_role('auditor')));
CREATE POLICY document_sample_for_nobody ON document_sample AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT ON document_sample TO intake_acts;
GRANT SELECT, INSERT ON document_sample TO intake_worker;
