ALTER TABLE case_bar ENABLE ROW LEVEL SECURITY;
CREATE POLICY case_bar_own ON case_bar USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON case_bar TO notification_app;
