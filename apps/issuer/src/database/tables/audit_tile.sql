GRANT SELECT, INSERT ON audit_tile TO issuer_app;
