ALTER TABLE document_call ENABLE ROW LEVEL SECURITY;
CREATE POLICY document_call_read ON document_call FOR SELECT TO intake_acts
  USING (
    (SELECT app_has_role('monitor'))
    AND organisation = (SELECT current_setting('app.organisation', true))
    OR EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = document_call.return_id AND p.organisation = (SELECT current_setting('app.organisation', true))
    )
  );
CREATE POLICY document_call_record ON document_call FOR INSERT TO intake_acts
  WITH CHECK (
    (SELECT app_has_role('monitor'))
    AND organisation = (SELECT current_setting('app.organisation', true))
    AND called_by = (SELECT current_setting('app.user_id', true))
  );
CREATE POLICY document_call_supply ON document_call FOR UPDATE TO intake_acts
  USING (
    EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = document_call.return_id AND p.organisation = (SELECT current_setting('app.organisation', true))
    )
    AND supplied_at IS NULL
  )
  WITH CHECK (
    EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = document_call.return_id AND p.organisation = (SELECT current_setting('app.organisation', true))
    )
  );
CREATE POLICY document_call_sweep ON document_call FOR SELECT TO intake_worker USING (true);
CREATE POLICY document_call_for_nobody ON document_call AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY document_call_no_partner ON document_call AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT, UPDATE (supplied_at, redacted, file_id, sealed, is_report, is_apart) ON document_call TO intake_acts;
GRANT SELECT ON document_call TO intake_worker;
