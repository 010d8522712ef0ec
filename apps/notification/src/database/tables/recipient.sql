CREATE TRIGGER recipient_changed AFTER INSERT OR DELETE OR UPDATE ON recipient FOR EACH STATEMENT
  EXECUTE FUNCTION raise_subscription_version();

ALTER TABLE recipient ENABLE ROW LEVEL SECURITY;
CREATE POLICY recipient_own ON recipient
  USING ((SELECT acts_for_the_system()) OR user_id = (SELECT own_account()) AND organisation = (SELECT own_organisation()));

GRANT SELECT, INSERT, UPDATE, DELETE ON recipient TO notification_app;
