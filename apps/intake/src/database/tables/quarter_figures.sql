ALTER TABLE quarter_figures ENABLE ROW LEVEL SECURITY;
CREATE POLICY quarter_figures_close ON quarter_figures TO intake_worker USING (true);
CREATE POLICY quarter_figures_read ON quarter_figures FOR SELECT TO intake_acts USING (true);
CREATE POLICY quarter_figures_for_nobody ON quarter_figures AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT ON quarter_figures TO intake_acts;
GRANT SELECT, INSERT ON quarter_figures TO intake_worker;
