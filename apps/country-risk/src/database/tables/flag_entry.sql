ALTER TABLE flag_entry ENABLE ROW LEVEL SECURITY;
CREATE POLICY flag_entry_change ON flag_entry FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY flag_entry_enter ON flag_entry FOR INSERT WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY flag_entry_read ON flag_entry FOR SELECT USING (true);

GRANT SELECT, INSERT, UPDATE ON flag_entry TO country_risk_app;
