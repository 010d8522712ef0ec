ALTER TABLE webhook_secret ENABLE ROW LEVEL SECURITY;
CREATE POLICY webhook_secret_own ON webhook_secret USING ((SELECT acts_for_the_system()) OR owns_webhook(webhook_id));

GRANT SELECT, INSERT, UPDATE, DELETE ON webhook_secret TO notification_app;
