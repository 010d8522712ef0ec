ALTER TABLE passkey ENABLE ROW LEVEL SECURITY;
CREATE POLICY passkey_system ON passkey USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE (counter), DELETE ON passkey TO issuer_app;
