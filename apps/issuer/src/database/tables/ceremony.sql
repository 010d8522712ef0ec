ALTER TABLE ceremony ENABLE ROW LEVEL SECURITY;
CREATE POLICY ceremony_system ON ceremony USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, DELETE ON ceremony TO issuer_app;
