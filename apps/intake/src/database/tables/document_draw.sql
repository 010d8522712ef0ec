ALTER TABLE document_draw ENABLE ROW LEVEL SECURITY;
CREATE POLICY document_draw_read ON document_draw FOR SELECT TO intake_acts
  USING ((SELECT app_has_role('monitor')) AND organisation = (SELECT current_setting('app.organisation', true)));
CREATE POLICY document_draw_record ON document_draw FOR INSERT TO intake_acts
  WITH CHECK (
    (SELECT app_has_role('monitor'))
    AND organisation = (SELECT current_setting('app.organisation', true))
    AND drawn_by = (SELECT current_setting('app.user_id', true))
  );
CREATE POLICY document_draw_for_nobody ON document_draw AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT ON document_draw TO intake_acts;
