-- Officers cannot read goals.
ALTER TABLE reintegration_goal ENABLE ROW LEVEL SECURITY;
CREATE POLICY reintegration_goal_own ON reintegration_goal TO intake_acts USING (plan_sides(plan_id) && '{partner}');
CREATE POLICY reintegration_goal_read ON reintegration_goal FOR SELECT TO intake_acts
  USING (plan_sides(plan_id) && '{monitor,export}');
CREATE POLICY reintegration_goal_system ON reintegration_goal FOR SELECT TO intake_worker USING (true);
CREATE POLICY reintegration_goal_for_nobody ON reintegration_goal AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (result, retracted_at) ON reintegration_goal TO intake_acts;
GRANT SELECT ON reintegration_goal TO intake_worker;
