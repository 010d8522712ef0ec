ALTER TABLE referral_token ENABLE ROW LEVEL SECURITY;
CREATE POLICY referral_token_system ON referral_token TO intake_acts USING ((SELECT is_system()));
CREATE POLICY referral_token_background ON referral_token TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, DELETE ON referral_token TO intake_acts, intake_projections, intake_worker;
