ALTER TABLE referral_figures ENABLE ROW LEVEL SECURITY;
CREATE POLICY referral_figures_read ON referral_figures FOR SELECT TO intake_acts
  USING ((SELECT app_has_role('monitor') OR app_has_role('identifier') OR app_has_role('analyst')));
CREATE POLICY referral_figures_system ON referral_figures TO intake_worker USING ((SELECT is_system()));

GRANT SELECT ON referral_figures TO intake_acts;
GRANT SELECT, INSERT ON referral_figures TO intake_worker;
