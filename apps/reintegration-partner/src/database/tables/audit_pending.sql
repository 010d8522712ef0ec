GRANT SELECT, DELETE ON audit_pending TO reintegration_partner_app;
