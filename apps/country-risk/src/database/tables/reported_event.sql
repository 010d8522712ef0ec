ALTER TABLE reported_event ENABLE ROW LEVEL SECURITY;
CREATE POLICY reported_event_change ON reported_event FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY reported_event_enter ON reported_event FOR INSERT WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY reported_event_read ON reported_event FOR SELECT USING (true);

GRANT SELECT, INSERT, UPDATE ON reported_event TO country_risk_app;
