ALTER TABLE issuer_logout ENABLE ROW LEVEL SECURITY;
CREATE POLICY issuer_logout_system ON issuer_logout TO gateway_app USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE, DELETE ON issuer_logout TO gateway_app;
