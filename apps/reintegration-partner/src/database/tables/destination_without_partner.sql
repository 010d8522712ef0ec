ALTER TABLE destination_without_partner ENABLE ROW LEVEL SECURITY;
CREATE POLICY destination_without_partner_read ON destination_without_partner FOR SELECT USING (true);
CREATE POLICY destination_without_partner_system ON destination_without_partner USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, DELETE ON destination_without_partner TO reintegration_partner_app;
