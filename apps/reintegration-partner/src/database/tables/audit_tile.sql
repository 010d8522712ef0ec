GRANT SELECT, INSERT ON audit_tile TO reintegration_partner_app;
