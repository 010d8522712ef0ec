ALTER TABLE job_refusal ENABLE ROW LEVEL SECURITY;
CREATE POLICY job_refusal_own ON job_refusal TO intake_acts USING (EXISTS (SELECT FROM job j WHERE j.job_id = job_refusal.job_id));
CREATE POLICY job_refusal_for_nobody ON job_refusal AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE, DELETE ON job_refusal TO intake_acts;
