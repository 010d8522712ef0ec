GRANT SELECT, INSERT ON audit_leaf TO reintegration_partner_app;
