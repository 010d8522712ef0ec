ALTER TABLE retention_clock ENABLE ROW LEVEL SECURITY;
CREATE POLICY retention_clock_worker ON retention_clock TO intake_worker
  USING (coalesce(current_setting('app.organisation', true), '') IN ('', 'system'));

GRANT SELECT, UPDATE (reached) ON retention_clock TO intake_worker;
