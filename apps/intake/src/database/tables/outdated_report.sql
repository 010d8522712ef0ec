-- Belongs to no case or organisation.
ALTER TABLE outdated_report ENABLE ROW LEVEL SECURITY;
CREATE POLICY outdated_report_read ON outdated_report FOR SELECT TO intake_acts USING (true);
CREATE POLICY outdated_report_system ON outdated_report TO intake_projections USING (true);
CREATE POLICY outdated_report_for_nobody ON outdated_report AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT ON outdated_report TO intake_acts;
GRANT SELECT, INSERT ON outdated_report TO intake_projections;
