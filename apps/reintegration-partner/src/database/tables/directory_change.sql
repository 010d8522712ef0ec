GRANT SELECT ON directory_change TO reintegration_partner_app;
