GRANT SELECT, INSERT ON audit_checkpoint TO country_risk_app;
