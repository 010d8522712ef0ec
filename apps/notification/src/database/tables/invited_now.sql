ALTER TABLE invited_now ENABLE ROW LEVEL SECURITY;
CREATE POLICY invited_now_own ON invited_now USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE, DELETE ON invited_now TO notification_app;
