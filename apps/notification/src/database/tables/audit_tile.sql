GRANT SELECT, INSERT ON audit_tile TO notification_app;
