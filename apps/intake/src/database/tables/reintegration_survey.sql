-- Officers cannot read surveys.
ALTER TABLE reintegration_survey ENABLE ROW LEVEL SECURITY;
CREATE POLICY reintegration_survey_own ON reintegration_survey TO intake_acts USING (plan_sides(plan_id) && '{partner}');
CREATE POLICY reintegration_survey_read ON reintegration_survey FOR SELECT TO intake_acts
  USING (plan_sides(plan_id) && '{monitor,export}');
CREATE POLICY reintegration_survey_system ON reintegration_survey FOR SELECT TO intake_worker USING (true);
CREATE POLICY reintegration_survey_for_nobody ON reintegration_survey AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (retracted_at) ON reintegration_survey TO intake_acts;
GRANT SELECT ON reintegration_survey TO intake_worker;
