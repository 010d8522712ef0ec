ALTER TABLE idempotency_key ENABLE ROW LEVEL SECURITY;
CREATE POLICY idempotency_key_age ON idempotency_key FOR SELECT TO reintegration_partner_app
  USING (((SELECT current_setting('app.organisation', true))) = 'system' AND ((SELECT current_setting('app.roles', true))) = 'system');
CREATE POLICY idempotency_key_forget ON idempotency_key FOR DELETE TO reintegration_partner_app
  USING (((SELECT current_setting('app.organisation', true))) = 'system' AND ((SELECT current_setting('app.roles', true))) = 'system');
CREATE POLICY idempotency_key_own ON idempotency_key TO reintegration_partner_app
  USING (((SELECT current_setting('app.organisation', true))) = organisation AND ((SELECT current_setting('app.user_id', true))) = user_id);

GRANT SELECT, INSERT, DELETE ON idempotency_key TO reintegration_partner_app;
