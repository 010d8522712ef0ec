GRANT SELECT, INSERT, DELETE ON sent_message TO country_risk_app;
