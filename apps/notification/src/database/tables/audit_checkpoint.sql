GRANT SELECT, INSERT ON audit_checkpoint TO notification_app;
