CREATE TRIGGER webhook_switched AFTER UPDATE OF state ON webhook FOR EACH ROW WHEN (old.state <> new.state)
  EXECUTE FUNCTION raise_subscription_version();

ALTER TABLE webhook ENABLE ROW LEVEL SECURITY;
CREATE POLICY webhook_own ON webhook
  USING ((SELECT acts_for_the_system()) OR user_id = (SELECT own_account()) AND organisation = (SELECT own_organisation()));

GRANT SELECT, INSERT, UPDATE, DELETE ON webhook TO notification_app;
