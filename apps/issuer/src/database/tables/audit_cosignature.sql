GRANT SELECT, INSERT ON audit_cosignature TO issuer_app;
