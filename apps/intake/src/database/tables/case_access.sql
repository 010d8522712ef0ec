CREATE TRIGGER case_access_by_another AFTER INSERT OR UPDATE OF ended_at ON case_access FOR EACH ROW WHEN (new.role <> 'identifier'
  AND new.ended_at IS NULL) EXECUTE FUNCTION refuse_conflicting_access();
CREATE TRIGGER case_access_end_remembered BEFORE UPDATE ON case_access FOR EACH ROW EXECUTE FUNCTION remember_end_of_access();
CREATE TRIGGER case_access_ended_by_senior BEFORE UPDATE OF ended_at ON case_access FOR EACH ROW
  WHEN (old.role IN ('representative', 'guardian') AND new.ended_at IS NOT NULL) EXECUTE FUNCTION refuse_access_revocation();

ALTER TABLE case_access ENABLE ROW LEVEL SECURITY;
CREATE POLICY case_access_end ON case_access FOR UPDATE TO intake_acts
  USING (
    EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = case_access.return_id
        AND p.organisation = (SELECT current_setting('app.organisation', true))
        AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo'))
    )
  );
CREATE POLICY case_access_grant ON case_access FOR INSERT TO intake_acts
  WITH CHECK (
    granted_by = (SELECT current_setting('app.user_id', true))
    AND EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = case_access.return_id
        AND p.organisation = (SELECT current_setting('app.organisation', true))
        AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo'))
    )
  );
CREATE POLICY case_access_read ON case_access FOR SELECT TO intake_acts
  USING (
    user_id = (SELECT current_setting('app.user_id', true))
    OR EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = case_access.return_id
        AND p.organisation = (SELECT current_setting('app.organisation', true))
        AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo'))
    )
  );
CREATE POLICY case_access_system ON case_access FOR SELECT TO intake_projections, intake_worker USING (true);
CREATE POLICY case_access_for_nobody ON case_access AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (ended_at) ON case_access TO intake_acts;
GRANT SELECT ON case_access TO intake_projections, intake_worker;
