GRANT SELECT, INSERT ON audit_leaf TO notification_app;
