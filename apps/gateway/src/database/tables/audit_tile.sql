GRANT SELECT, INSERT ON audit_tile TO gateway_app;
