GRANT SELECT, INSERT ON audit_checkpoint TO issuer_app;
