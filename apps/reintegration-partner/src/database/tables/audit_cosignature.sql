GRANT SELECT, INSERT ON audit_cosignature TO reintegration_partner_app;
