ALTER TABLE event_alert ENABLE ROW LEVEL SECURITY;
CREATE POLICY event_alert_system ON event_alert USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, DELETE ON event_alert TO country_risk_app;
