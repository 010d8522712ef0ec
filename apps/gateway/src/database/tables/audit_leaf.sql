GRANT SELECT, INSERT ON audit_leaf TO gateway_app;
