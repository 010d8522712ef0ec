GRANT SELECT, INSERT ON audit_checkpoint TO reintegration_partner_app;
