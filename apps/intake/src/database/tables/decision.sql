-- Triggers of one kind fire in alphabetical order. Those that place holds are named to fire before the guard, which then sees the hold.
CREATE TRIGGER decision_a_holds BEFORE INSERT ON decision FOR EACH ROW WHEN (new.outcome = 'approve')
  EXECUTE FUNCTION hold_before_signature();
CREATE TRIGGER decision_a_holds_with_family BEFORE INSERT ON decision FOR EACH ROW WHEN (new.outcome = 'approve')
  EXECUTE FUNCTION hold_with_family();
CREATE TRIGGER decision_by_another AFTER INSERT ON decision FOR EACH ROW WHEN (new.outcome = 'approve')
  EXECUTE FUNCTION refuse_conflicting_roles();
CREATE TRIGGER decision_cleared BEFORE INSERT ON decision FOR EACH ROW EXECUTE FUNCTION refuse_uncleared_decision();
CREATE TRIGGER decision_has_consent BEFORE INSERT ON decision FOR EACH ROW WHEN (new.outcome = 'approve')
  EXECUTE FUNCTION refuse_without_consent();
CREATE TRIGGER decision_holds_namesakes AFTER INSERT ON decision FOR EACH ROW WHEN (new.outcome = 'refuse')
  EXECUTE FUNCTION hold_name_matches();
CREATE TRIGGER decision_reasons BEFORE INSERT ON decision FOR EACH ROW EXECUTE FUNCTION refuse_unreasoned_decision();
CREATE TRIGGER decision_refusal_suspends AFTER INSERT ON decision FOR EACH ROW WHEN (new.outcome = 'refuse')
  EXECUTE FUNCTION suspend_ended_case('refused');

ALTER TABLE decision ENABLE ROW LEVEL SECURITY;
CREATE POLICY decision_read ON decision FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = decision.return_id));
CREATE POLICY decision_record ON decision FOR INSERT TO intake_acts
  WITH CHECK (
    EXISTS (SELECT FROM planned_return p WHERE p.return_id = decision.return_id)
    AND decided_by = (SELECT current_setting('app.user_id', true))
  );
CREATE POLICY decision_system ON decision TO intake_projections, intake_worker USING (true);
CREATE POLICY decision_for_nobody ON decision AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY decision_no_monitor ON decision AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY decision_no_partner ON decision AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON decision TO intake_acts;
GRANT SELECT ON decision TO intake_projections, intake_worker;
