GRANT SELECT, INSERT ON audit_checkpoint TO gateway_app;
