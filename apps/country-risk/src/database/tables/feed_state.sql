ALTER TABLE feed_state ENABLE ROW LEVEL SECURITY;
-- Only the service itself fetches feeds.
CREATE POLICY feed_state_system ON feed_state USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON feed_state TO country_risk_app;
