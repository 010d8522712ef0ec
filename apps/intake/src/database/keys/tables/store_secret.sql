GRANT SELECT, INSERT, UPDATE ON store_secret TO intake_keys_app;
