GRANT SELECT, INSERT, DELETE ON sign_in TO gateway_app;
