-- Officers cannot read final reports.
ALTER TABLE reintegration_report ENABLE ROW LEVEL SECURITY;
CREATE POLICY reintegration_report_own ON reintegration_report TO intake_acts USING (plan_sides(plan_id) && '{partner}');
CREATE POLICY reintegration_report_read ON reintegration_report FOR SELECT TO intake_acts
  USING (plan_sides(plan_id) && '{monitor,export}');
CREATE POLICY reintegration_report_system ON reintegration_report FOR SELECT TO intake_worker USING (true);
CREATE POLICY reintegration_report_for_nobody ON reintegration_report AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (approved_at, retracted_at) ON reintegration_report TO intake_acts;
GRANT SELECT ON reintegration_report TO intake_worker;
