ALTER TABLE delivery ENABLE ROW LEVEL SECURITY;
CREATE POLICY delivery_own ON delivery
  USING (
    (SELECT acts_for_the_system())
    OR webhook_id IS NOT NULL
    AND owns_webhook(webhook_id)
    OR subscription_id IS NOT NULL
    AND owns_subscription(subscription_id)
  );

GRANT SELECT, INSERT, UPDATE, DELETE ON delivery TO notification_app;
