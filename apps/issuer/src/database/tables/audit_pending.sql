GRANT SELECT, DELETE ON audit_pending TO issuer_app;
