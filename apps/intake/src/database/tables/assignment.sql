CREATE TRIGGER assignment_of_equal_deputy AFTER INSERT ON assignment FOR EACH ROW WHEN (new.kind = 'deputy')
  EXECUTE FUNCTION refuse_unequal_deputy();

ALTER TABLE assignment ENABLE ROW LEVEL SECURITY;
CREATE POLICY assignment_read ON assignment FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = assignment.return_id));
CREATE POLICY assignment_record ON assignment FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = assignment.return_id));
CREATE POLICY assignment_system ON assignment TO intake_projections, intake_worker USING (true);
CREATE POLICY assignment_for_nobody ON assignment AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY assignment_no_monitor ON assignment AS RESTRICTIVE FOR INSERT TO intake_acts
  WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY assignment_no_partner ON assignment AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON assignment TO intake_acts;
GRANT SELECT ON assignment TO intake_projections, intake_worker;
