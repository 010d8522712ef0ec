ALTER TABLE sign_out ENABLE ROW LEVEL SECURITY;
CREATE POLICY sign_out_own ON sign_out TO gateway_app USING (user_id = (SELECT own_account()));

GRANT SELECT, INSERT, UPDATE ON sign_out TO gateway_app;
