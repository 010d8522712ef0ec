ALTER TABLE booked_departure ENABLE ROW LEVEL SECURITY;
CREATE POLICY booked_departure_own ON booked_departure USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON booked_departure TO notification_app;
