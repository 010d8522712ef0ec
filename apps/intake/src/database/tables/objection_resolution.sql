CREATE TRIGGER objection_resolution_by_another BEFORE INSERT ON objection_resolution FOR EACH ROW EXECUTE FUNCTION refuse_own_resolution();
CREATE TRIGGER objection_resolution_by_other_eyes AFTER INSERT ON objection_resolution FOR EACH ROW
  EXECUTE FUNCTION refuse_conflicting_roles();
CREATE TRIGGER objection_resolution_in_turn BEFORE INSERT ON objection_resolution FOR EACH ROW
  EXECUTE FUNCTION refuse_unsupported_objection_answer();
CREATE TRIGGER objection_resolution_touches_insert AFTER INSERT ON objection_resolution REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
  EXECUTE FUNCTION reevaluate_changed_returns();

ALTER TABLE objection_resolution ENABLE ROW LEVEL SECURITY;
CREATE POLICY objection_resolution_read ON objection_resolution FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = objection_resolution.return_id));
CREATE POLICY objection_resolution_record ON objection_resolution FOR INSERT TO intake_acts
  WITH CHECK (
    EXISTS (SELECT FROM planned_return p WHERE p.return_id = objection_resolution.return_id)
    AND resolved_by = (SELECT current_setting('app.user_id', true))
  );
CREATE POLICY objection_resolution_system ON objection_resolution TO intake_projections, intake_worker USING (true);
CREATE POLICY objection_resolution_for_nobody ON objection_resolution AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY objection_resolution_no_monitor ON objection_resolution AS RESTRICTIVE FOR INSERT TO intake_acts
  WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY objection_resolution_no_partner ON objection_resolution AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON objection_resolution TO intake_acts;
GRANT SELECT ON objection_resolution TO intake_projections, intake_worker;
