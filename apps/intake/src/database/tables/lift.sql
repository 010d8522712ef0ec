CREATE TRIGGER lift_by_another AFTER INSERT ON lift FOR EACH ROW EXECUTE FUNCTION refuse_conflicting_roles();
CREATE TRIGGER lift_not_ahead BEFORE INSERT ON lift FOR EACH ROW WHEN (new.signed_at > (guard_now() + '00:05:00'::interval))
  EXECUTE FUNCTION refuse_row('A lift is not dated in the future');
CREATE TRIGGER lift_touches_insert AFTER INSERT ON lift REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
  EXECUTE FUNCTION reevaluate_changed_returns();

ALTER TABLE lift ENABLE ROW LEVEL SECURITY;
CREATE POLICY lift_read ON lift FOR SELECT TO intake_acts USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = lift.return_id));
CREATE POLICY lift_record ON lift FOR INSERT TO intake_acts
  WITH CHECK (
    EXISTS (SELECT FROM planned_return p WHERE p.return_id = lift.return_id) AND signed_by = (SELECT current_setting('app.user_id', true))
  );
CREATE POLICY lift_system ON lift TO intake_projections, intake_worker USING (true);
CREATE POLICY lift_for_nobody ON lift AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY lift_no_monitor ON lift AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY lift_no_partner ON lift AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON lift TO intake_acts;
GRANT SELECT ON lift TO intake_projections, intake_worker;
