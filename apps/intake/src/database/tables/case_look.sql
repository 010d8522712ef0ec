ALTER TABLE case_look ENABLE ROW LEVEL SECURITY;
CREATE POLICY case_look_own ON case_look TO intake_acts USING (user_id = (SELECT current_setting('app.user_id', true)));
CREATE POLICY case_look_for_nobody ON case_look AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (looked_at) ON case_look TO intake_acts;
