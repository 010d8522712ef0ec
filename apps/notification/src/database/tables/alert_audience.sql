ALTER TABLE alert_audience ENABLE ROW LEVEL SECURITY;
CREATE POLICY alert_audience_own ON alert_audience FOR SELECT USING (tag = ANY (((SELECT own_tags() AS own_tags))::text[]));
CREATE POLICY alert_audience_system ON alert_audience USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE, DELETE ON alert_audience TO notification_app;
