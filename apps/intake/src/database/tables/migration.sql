GRANT SELECT, USAGE ON SEQUENCE migration_id_seq TO intake_acts, intake_projections, intake_worker;
