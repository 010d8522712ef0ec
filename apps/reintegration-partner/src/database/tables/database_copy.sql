ALTER TABLE database_copy ENABLE ROW LEVEL SECURITY;
CREATE POLICY database_copy_noted ON database_copy TO reintegration_partner_app USING ((SELECT acts_for_the_system()));
CREATE POLICY database_copy_read ON database_copy FOR SELECT TO reintegration_partner_app USING (true);

GRANT SELECT, INSERT, UPDATE ON database_copy TO reintegration_partner_app;
