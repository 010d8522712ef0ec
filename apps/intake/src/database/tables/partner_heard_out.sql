ALTER TABLE partner_heard_out ENABLE ROW LEVEL SECURITY;
CREATE POLICY partner_heard_out_for_nobody ON partner_heard_out TO intake_projections
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (doubted_at), DELETE ON partner_heard_out TO intake_projections;
