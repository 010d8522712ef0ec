ALTER TABLE organisation_calendar ENABLE ROW LEVEL SECURITY;
CREATE POLICY organisation_calendar_read ON organisation_calendar FOR SELECT USING (true);
CREATE POLICY organisation_calendar_system ON organisation_calendar USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON organisation_calendar TO reintegration_partner_app;
