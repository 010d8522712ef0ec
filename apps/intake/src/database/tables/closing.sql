CREATE TRIGGER closing_while_waiting BEFORE INSERT ON closing FOR EACH ROW WHEN (new.reason <> 'death')
  EXECUTE FUNCTION refuse_closing_while_waiting();
CREATE TRIGGER closing_suspends AFTER INSERT ON closing FOR EACH ROW EXECUTE FUNCTION suspend_ended_case('closed');
CREATE TRIGGER closing_whereabouts AFTER INSERT ON closing FOR EACH ROW WHEN (new.reason IN ('death', 'untraceable'))
  EXECUTE FUNCTION hold_after_whereabouts_change();

ALTER TABLE closing ENABLE ROW LEVEL SECURITY;
CREATE POLICY closing_read ON closing FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = closing.return_id));
CREATE POLICY closing_record ON closing FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = closing.return_id));
CREATE POLICY closing_system ON closing TO intake_projections, intake_worker USING (true);
CREATE POLICY closing_for_nobody ON closing AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY closing_no_monitor ON closing AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY closing_no_partner ON closing AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON closing TO intake_acts;
GRANT SELECT ON closing TO intake_projections, intake_worker;
