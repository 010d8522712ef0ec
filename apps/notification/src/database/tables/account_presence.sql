CREATE TRIGGER account_presence_changed AFTER INSERT OR UPDATE OF organisation, roles, seen_on, removed_at ON account_presence
  FOR EACH STATEMENT EXECUTE FUNCTION raise_subscription_version();

ALTER TABLE account_presence ENABLE ROW LEVEL SECURITY;
CREATE POLICY account_presence_own ON account_presence USING ((SELECT acts_for_the_system()) OR user_id = (SELECT own_account()));

GRANT SELECT, INSERT, UPDATE ON account_presence TO notification_app;
