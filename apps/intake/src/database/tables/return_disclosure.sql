ALTER TABLE return_disclosure ENABLE ROW LEVEL SECURITY;
CREATE POLICY return_disclosure_client ON return_disclosure FOR SELECT TO intake_acts
  USING (
    NOT (SELECT app_has_role('monitor'))
    AND EXISTS (
      SELECT
      FROM case_access a
      WHERE a.return_id = return_disclosure.return_id AND a.user_id = (SELECT current_setting('app.user_id', true)) AND a.ended_at IS NULL
    )
  );
CREATE POLICY return_disclosure_linked ON return_disclosure FOR SELECT TO intake_acts
  USING ((SELECT current_setting('app.user_id', true) LIKE 'link|%') AND is_open_to_link(return_id));
CREATE POLICY return_disclosure_own ON return_disclosure TO intake_acts
  USING (
    NOT (SELECT app_has_role('monitor'))
    AND EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = return_disclosure.return_id
        AND p.organisation = (SELECT current_setting('app.organisation', true))
        AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo') OR app_has_role('assessor'))
    )
  );
CREATE POLICY return_disclosure_told ON return_disclosure FOR INSERT TO intake_acts
  WITH CHECK (
    EXISTS (
      SELECT
      FROM case_access a
      WHERE a.return_id = return_disclosure.return_id
        AND a.user_id = (SELECT current_setting('app.user_id', true))
        AND a.ended_at IS NULL
        AND a.role IN ('representative', 'counsellor', 'assessor')
        AND app_has_role(a.role)
    )
  );
CREATE POLICY return_disclosure_for_nobody ON return_disclosure AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT ON return_disclosure TO intake_acts;
