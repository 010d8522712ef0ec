ALTER TABLE referral_mechanism ENABLE ROW LEVEL SECURITY;
CREATE POLICY referral_mechanism_system ON referral_mechanism TO intake_acts USING ((SELECT is_system()));
CREATE POLICY referral_mechanism_background ON referral_mechanism TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT ON referral_mechanism TO intake_acts, intake_projections, intake_worker;
GRANT INSERT ON referral_mechanism TO intake_acts;
