ALTER TABLE recovery_code ENABLE ROW LEVEL SECURITY;
CREATE POLICY recovery_code_system ON recovery_code USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, DELETE ON recovery_code TO issuer_app;
