ALTER TABLE referral_notification ENABLE ROW LEVEL SECURITY;
CREATE POLICY referral_notification_system ON referral_notification TO intake_acts USING ((SELECT is_system()));
CREATE POLICY referral_notification_background ON referral_notification TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT ON referral_notification TO intake_acts;
GRANT SELECT ON referral_notification TO intake_worker;
