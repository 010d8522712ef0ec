ALTER TABLE rulebook ENABLE ROW LEVEL SECURITY;
CREATE POLICY rulebook_change ON rulebook FOR UPDATE USING ((SELECT acts_for_the_system()));
CREATE POLICY rulebook_enter ON rulebook FOR INSERT WITH CHECK ((SELECT acts_for_the_system()));
CREATE POLICY rulebook_read ON rulebook FOR SELECT USING (true);

GRANT SELECT, INSERT ON rulebook TO country_risk_app;
