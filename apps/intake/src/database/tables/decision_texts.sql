-- The texts are printed on every decision, so everybody may read them. Only the authority's senior officers set them.
ALTER TABLE decision_texts ENABLE ROW LEVEL SECURITY;
CREATE POLICY decision_texts_read ON decision_texts FOR SELECT TO intake_acts USING (true);
CREATE POLICY decision_texts_set ON decision_texts TO intake_acts
  USING (organisation = (SELECT current_setting('app.organisation', true)) AND (SELECT app_has_role('senior-officer')));
CREATE POLICY decision_texts_for_nobody ON decision_texts AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (texts) ON decision_texts TO intake_acts;
