GRANT SELECT, DELETE ON audit_pending TO gateway_app;
