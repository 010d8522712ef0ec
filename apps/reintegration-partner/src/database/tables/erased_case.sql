ALTER TABLE erased_case ENABLE ROW LEVEL SECURITY;
CREATE POLICY erased_case_system ON erased_case USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE, DELETE ON erased_case TO reintegration_partner_app;
