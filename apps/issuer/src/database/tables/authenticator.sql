ALTER TABLE authenticator ENABLE ROW LEVEL SECURITY;
CREATE POLICY authenticator_system ON authenticator USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE (last_counter, failures, locked_until), DELETE ON authenticator TO issuer_app;
