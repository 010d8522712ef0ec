CREATE TRIGGER duty_contact_changed AFTER INSERT OR DELETE OR UPDATE ON duty_contact FOR EACH STATEMENT
  EXECUTE FUNCTION raise_subscription_version();

ALTER TABLE duty_contact ENABLE ROW LEVEL SECURITY;
CREATE POLICY duty_contact_own ON duty_contact USING ((SELECT acts_for_the_system()) OR organisation = (SELECT own_organisation()));

GRANT SELECT, INSERT, UPDATE, DELETE ON duty_contact TO notification_app;
