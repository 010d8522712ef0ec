GRANT SELECT, DELETE ON audit_pending TO intake_worker;
GRANT SELECT ON audit_pending TO intake_projections;
