GRANT SELECT, INSERT ON audit_tile TO country_risk_app;
