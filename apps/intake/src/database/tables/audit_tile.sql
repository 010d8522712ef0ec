GRANT SELECT, INSERT ON audit_tile TO intake_worker;
GRANT SELECT ON audit_tile TO intake_acts;
