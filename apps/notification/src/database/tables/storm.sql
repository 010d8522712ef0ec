ALTER TABLE storm ENABLE ROW LEVEL SECURITY;
CREATE POLICY storm_own ON storm USING ((SELECT acts_for_the_system()) OR false);

GRANT SELECT, INSERT, UPDATE, DELETE ON storm TO notification_app;
