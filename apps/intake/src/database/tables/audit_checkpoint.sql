GRANT SELECT, INSERT ON audit_checkpoint TO intake_worker;
GRANT SELECT ON audit_checkpoint TO intake_acts;
