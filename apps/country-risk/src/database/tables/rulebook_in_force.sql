ALTER TABLE rulebook_in_force ENABLE ROW LEVEL SECURITY;
CREATE POLICY rulebook_in_force_change ON rulebook_in_force FOR UPDATE USING ((SELECT acts_for_the_system()));
CREATE POLICY rulebook_in_force_enter ON rulebook_in_force FOR INSERT WITH CHECK ((SELECT acts_for_the_system()));
CREATE POLICY rulebook_in_force_read ON rulebook_in_force FOR SELECT USING (true);

GRANT SELECT, INSERT, UPDATE ON rulebook_in_force TO country_risk_app;
