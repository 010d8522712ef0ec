GRANT SELECT, INSERT ON audit_cosignature TO intake_acts;
