GRANT SELECT ON region_within TO reintegration_partner_app;
