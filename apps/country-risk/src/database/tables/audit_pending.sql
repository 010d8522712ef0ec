GRANT SELECT, DELETE ON audit_pending TO country_risk_app;
