CREATE TRIGGER file_gives_content AFTER INSERT ON evidence_document REFERENCING NEW TABLE AS filed FOR EACH STATEMENT
  EXECUTE FUNCTION rederive_after_file();

ALTER TABLE evidence_document ENABLE ROW LEVEL SECURITY;
CREATE POLICY evidence_document_read ON evidence_document FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = evidence_document.return_id));
CREATE POLICY evidence_document_record ON evidence_document FOR INSERT TO intake_acts
  WITH CHECK (
    NOT (SELECT app_has_role('monitor'))
    AND (
      EXISTS (
        SELECT
        FROM planned_return p
        WHERE p.return_id = evidence_document.return_id AND p.organisation = (SELECT current_setting('app.organisation', true))
      )
      OR EXISTS (
        SELECT
        FROM case_access a
        WHERE a.return_id = evidence_document.return_id
          AND a.user_id = (SELECT current_setting('app.user_id', true))
          AND a.ended_at IS NULL
      )
    )
  );
CREATE POLICY evidence_document_sweep ON evidence_document FOR SELECT TO intake_worker USING (true);
CREATE POLICY evidence_document_for_nobody ON evidence_document AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY evidence_document_no_partner ON evidence_document AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON evidence_document TO intake_acts;
GRANT SELECT ON evidence_document TO intake_worker;
