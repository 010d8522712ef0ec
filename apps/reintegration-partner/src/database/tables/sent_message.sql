GRANT SELECT, INSERT, DELETE ON sent_message TO reintegration_partner_app;
