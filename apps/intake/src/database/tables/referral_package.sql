ALTER TABLE referral_package ENABLE ROW LEVEL SECURITY;
CREATE POLICY referral_package_read ON referral_package FOR SELECT TO intake_acts
  USING (organisation = (SELECT current_setting('app.organisation', true)) AND (SELECT app_has_role('identifier')));
CREATE POLICY referral_package_system ON referral_package TO intake_acts, intake_worker USING ((SELECT is_system()));

GRANT SELECT, UPDATE (state, envelope, answered_at, answer_sent_at, referral_id) ON referral_package TO intake_acts, intake_worker;
GRANT INSERT ON referral_package TO intake_acts;
