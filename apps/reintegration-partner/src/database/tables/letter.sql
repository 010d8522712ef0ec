ALTER TABLE letter ENABLE ROW LEVEL SECURITY;
CREATE POLICY letter_system ON letter USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON letter TO reintegration_partner_app;
