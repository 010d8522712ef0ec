ALTER TABLE job_row ENABLE ROW LEVEL SECURITY;
CREATE POLICY job_row_own ON job_row TO intake_acts USING (EXISTS (SELECT FROM job j WHERE j.job_id = job_row.job_id));
CREATE POLICY job_row_for_nobody ON job_row AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE, DELETE ON job_row TO intake_acts;
