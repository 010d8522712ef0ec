ALTER TABLE signing_key ENABLE ROW LEVEL SECURITY;
CREATE POLICY signing_key_system ON signing_key USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, DELETE ON signing_key TO issuer_app;
