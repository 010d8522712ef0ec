ALTER TABLE calendar_feed ENABLE ROW LEVEL SECURITY;
CREATE POLICY calendar_feed_own ON calendar_feed
  USING ((SELECT acts_for_the_system()) OR user_id = (SELECT own_account()) AND organisation = (SELECT own_organisation()));

GRANT SELECT, INSERT, UPDATE, DELETE ON calendar_feed TO notification_app;
