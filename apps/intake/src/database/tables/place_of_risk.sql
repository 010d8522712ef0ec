ALTER TABLE place_of_risk ENABLE ROW LEVEL SECURITY;
CREATE POLICY place_of_risk_client ON place_of_risk FOR SELECT TO intake_acts
  USING (
    NOT (SELECT app_has_role('monitor'))
    AND EXISTS (
      SELECT
      FROM case_access a
      WHERE a.return_id = place_of_risk.return_id AND a.user_id = (SELECT current_setting('app.user_id', true)) AND a.ended_at IS NULL
    )
  );
CREATE POLICY place_of_risk_own ON place_of_risk TO intake_acts
  USING (
    NOT (SELECT app_has_role('monitor'))
    AND EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = place_of_risk.return_id
        AND p.organisation = (SELECT current_setting('app.organisation', true))
        AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo') OR app_has_role('assessor'))
    )
  );
CREATE POLICY place_of_risk_for_nobody ON place_of_risk AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (removed_by) ON place_of_risk TO intake_acts;
