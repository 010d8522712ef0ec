GRANT SELECT ON directory_version TO reintegration_partner_app;
