GRANT SELECT, INSERT, UPDATE, DELETE ON case_key TO intake_keys_app;
