ALTER TABLE evidence_file ENABLE ROW LEVEL SECURITY;
CREATE POLICY evidence_file_read ON evidence_file FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = evidence_file.return_id));
CREATE POLICY evidence_file_record ON evidence_file FOR INSERT TO intake_acts
  WITH CHECK (
    NOT (SELECT app_has_role('monitor'))
    AND (
      EXISTS (
        SELECT
        FROM planned_return p
        WHERE p.return_id = evidence_file.return_id AND p.organisation = (SELECT current_setting('app.organisation', true))
      )
      OR EXISTS (
        SELECT
        FROM case_access a
        WHERE a.return_id = evidence_file.return_id AND a.user_id = (SELECT current_setting('app.user_id', true)) AND a.ended_at IS NULL
      )
    )
  );
CREATE POLICY evidence_file_sweep ON evidence_file FOR SELECT TO intake_worker USING (true);
CREATE POLICY evidence_file_for_nobody ON evidence_file AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY evidence_file_no_partner ON evidence_file AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON evidence_file TO intake_acts;
GRANT SELECT ON evidence_file TO intake_worker;
