ALTER TABLE partner_out ENABLE ROW LEVEL SECURITY;
CREATE POLICY partner_out_own ON partner_out USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON partner_out TO notification_app;
