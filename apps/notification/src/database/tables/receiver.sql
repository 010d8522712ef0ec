ALTER TABLE receiver ENABLE ROW LEVEL SECURITY;
CREATE POLICY receiver_own ON receiver
  USING ((SELECT acts_for_the_system()) OR CASE WHEN lane LIKE 'webhook:%' THEN owns_webhook(substr(lane, 9)::uuid) ELSE false END);

GRANT SELECT, INSERT, UPDATE, DELETE ON receiver TO notification_app;
