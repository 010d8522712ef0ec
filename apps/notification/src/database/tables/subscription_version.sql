GRANT SELECT ON subscription_version TO notification_app;
