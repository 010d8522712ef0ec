ALTER TABLE provider_record ENABLE ROW LEVEL SECURITY;
CREATE POLICY provider_record_system ON provider_record USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE, DELETE ON provider_record TO issuer_app;
