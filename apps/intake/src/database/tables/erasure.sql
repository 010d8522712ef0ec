CREATE TRIGGER erasure_of_closed BEFORE INSERT ON erasure FOR EACH ROW WHEN (new.part IN ('file', 'person'))
  EXECUTE FUNCTION refuse_erasing_open_case();

ALTER TABLE erasure ENABLE ROW LEVEL SECURITY;
CREATE POLICY erasure_ask ON erasure FOR INSERT TO intake_acts
  WITH CHECK (
    cause = 'request'
    AND asked_by = (SELECT current_setting('app.user_id', true))
    AND EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = erasure.return_id AND p.organisation = (SELECT current_setting('app.organisation', true))
    )
  );
CREATE POLICY erasure_confirm ON erasure FOR UPDATE TO intake_acts
  USING (
    EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = erasure.return_id AND p.organisation = (SELECT current_setting('app.organisation', true))
    )
  )
  WITH CHECK (confirmed_by = (SELECT current_setting('app.user_id', true)));
CREATE POLICY erasure_of_letters ON erasure FOR SELECT TO intake_projections USING (true);
CREATE POLICY erasure_read ON erasure FOR SELECT TO intake_acts
  USING (
    EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = erasure.return_id AND p.organisation = (SELECT current_setting('app.organisation', true))
    )
  );
CREATE POLICY erasure_work ON erasure TO intake_worker USING (true);
CREATE POLICY erasure_for_nobody ON erasure AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, UPDATE (key_destroyed_at, is_key_back) ON erasure TO intake_worker;
GRANT SELECT, INSERT (erasure_id, return_id, part, cause, asked_by, asked_at, person_ref), UPDATE (confirmed_by, confirmed_at) ON erasure
  TO intake_acts;
GRANT SELECT (return_id, part) ON erasure TO intake_projections;
