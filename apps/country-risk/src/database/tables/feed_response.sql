ALTER TABLE feed_response ENABLE ROW LEVEL SECURITY;
-- Only the service itself fetches feeds.
CREATE POLICY feed_response_system ON feed_response USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, DELETE ON feed_response TO country_risk_app;
