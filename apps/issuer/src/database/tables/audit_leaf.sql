GRANT SELECT, INSERT ON audit_leaf TO issuer_app;
