ALTER TABLE earlier_file ENABLE ROW LEVEL SECURITY;
CREATE POLICY earlier_file_for_nobody ON earlier_file AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY earlier_file_no_partner ON earlier_file AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));
