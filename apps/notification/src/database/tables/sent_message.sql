GRANT SELECT, INSERT, DELETE ON sent_message TO notification_app;
