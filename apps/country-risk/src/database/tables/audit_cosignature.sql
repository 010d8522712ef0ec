GRANT SELECT, INSERT ON audit_cosignature TO country_risk_app;
