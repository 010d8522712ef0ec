CREATE TRIGGER subscription_changed AFTER INSERT OR DELETE OR UPDATE ON subscription FOR EACH STATEMENT
  EXECUTE FUNCTION raise_subscription_version();

ALTER TABLE subscription ENABLE ROW LEVEL SECURITY;
CREATE POLICY subscription_own ON subscription
  USING ((SELECT acts_for_the_system()) OR user_id = (SELECT own_account()) AND organisation = (SELECT own_organisation()));

GRANT SELECT, INSERT, UPDATE, DELETE ON subscription TO notification_app;
