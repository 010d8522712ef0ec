CREATE TRIGGER notified_promise BEFORE INSERT OR UPDATE OF told_at ON notified FOR EACH ROW EXECUTE FUNCTION stamp_objection_deadline();

ALTER TABLE notified ENABLE ROW LEVEL SECURITY;
CREATE POLICY notified_read ON notified FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = notified.return_id));
CREATE POLICY notified_record ON notified FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = notified.return_id));
CREATE POLICY notified_system ON notified TO intake_projections, intake_worker USING (true);
CREATE POLICY notified_for_nobody ON notified AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY notified_no_monitor ON notified AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY notified_no_partner ON notified AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON notified TO intake_acts;
GRANT SELECT ON notified TO intake_projections, intake_worker;
