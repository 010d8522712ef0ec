CREATE POLICY audit_leaf_for_nobody ON audit_leaf AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT ON audit_leaf TO intake_worker;
GRANT SELECT ON audit_leaf TO intake_acts;
