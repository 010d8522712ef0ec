ALTER TABLE hand_over ENABLE ROW LEVEL SECURITY;
CREATE POLICY hand_over_own ON hand_over USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, DELETE ON hand_over TO notification_app;
