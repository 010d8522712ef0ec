GRANT SELECT, DELETE ON audit_pending TO notification_app;
