ALTER TABLE referral_fill ENABLE ROW LEVEL SECURITY;
CREATE POLICY referral_fill_read ON referral_fill FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = referral_fill.return_id));
CREATE POLICY referral_fill_write ON referral_fill TO intake_acts USING ((SELECT current_setting('app.user_id', true) = 'system|referral'));
CREATE POLICY referral_fill_no_partner ON referral_fill AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT, UPDATE, DELETE ON referral_fill TO intake_acts;
