ALTER TABLE saved_filter ENABLE ROW LEVEL SECURITY;
CREATE POLICY saved_filter_own ON saved_filter TO intake_acts USING (user_id = (SELECT current_setting('app.user_id', true)));
CREATE POLICY saved_filter_for_nobody ON saved_filter AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (filter, saved_at), DELETE ON saved_filter TO intake_acts;
