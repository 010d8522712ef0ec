CREATE TRIGGER organisation_calendar_changed AFTER INSERT OR DELETE OR UPDATE ON organisation_calendar FOR EACH STATEMENT
  EXECUTE FUNCTION raise_subscription_version();

ALTER TABLE organisation_calendar ENABLE ROW LEVEL SECURITY;
CREATE POLICY organisation_calendar_own ON organisation_calendar
  USING ((SELECT acts_for_the_system()) OR organisation = (SELECT own_organisation()));

GRANT SELECT, INSERT, UPDATE, DELETE ON organisation_calendar TO notification_app;
