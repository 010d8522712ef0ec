ALTER TABLE idempotency_key ENABLE ROW LEVEL SECURITY;
CREATE POLICY idempotency_key_age ON idempotency_key FOR SELECT TO intake_worker
  USING (((SELECT current_setting('app.organisation', true))) = 'system' AND ((SELECT current_setting('app.roles', true))) = 'system');
CREATE POLICY idempotency_key_forget ON idempotency_key FOR DELETE TO intake_worker
  USING (((SELECT current_setting('app.organisation', true))) = 'system' AND ((SELECT current_setting('app.roles', true))) = 'system');
CREATE POLICY idempotency_key_own ON idempotency_key TO intake_acts
  USING (((SELECT current_setting('app.organisation', true))) = organisation AND ((SELECT current_setting('app.user_id', true))) = user_id);
CREATE POLICY idempotency_key_for_nobody ON idempotency_key AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, DELETE ON idempotency_key TO intake_acts;
GRANT SELECT, DELETE ON idempotency_key TO intake_worker;
