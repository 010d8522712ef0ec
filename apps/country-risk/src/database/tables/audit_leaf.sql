GRANT SELECT, INSERT ON audit_leaf TO country_risk_app;
