GRANT SELECT, INSERT ON audit_cosignature TO gateway_app;
