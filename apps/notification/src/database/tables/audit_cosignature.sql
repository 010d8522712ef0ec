GRANT SELECT, INSERT ON audit_cosignature TO notification_app;
