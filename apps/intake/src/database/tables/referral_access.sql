ALTER TABLE referral_access ENABLE ROW LEVEL SECURITY;
CREATE POLICY referral_access_own ON referral_access FOR SELECT TO intake_acts
  USING (user_id = (SELECT current_setting('app.user_id', true)));
CREATE POLICY referral_access_system ON referral_access TO intake_acts USING ((SELECT is_system()));
CREATE POLICY referral_access_background ON referral_access TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT ON referral_access TO intake_acts, intake_projections, intake_worker;
GRANT INSERT, UPDATE ON referral_access TO intake_acts;
