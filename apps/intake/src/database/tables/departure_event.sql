CREATE TRIGGER departure_event_holds_namesakes AFTER INSERT ON departure_event FOR EACH ROW WHEN (new.kind = 'entry-refused')
  EXECUTE FUNCTION hold_name_matches();
CREATE TRIGGER departure_event_suspends AFTER INSERT ON departure_event FOR EACH ROW WHEN (new.kind <> 'diverted')
  EXECUTE FUNCTION suspend_after_departure_event();
CREATE TRIGGER departure_event_whereabouts AFTER INSERT ON departure_event FOR EACH ROW WHEN (new.kind <> 'diverted')
  EXECUTE FUNCTION hold_after_whereabouts_change();

ALTER TABLE departure_event ENABLE ROW LEVEL SECURITY;
CREATE POLICY departure_event_read ON departure_event FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = departure_event.return_id));
CREATE POLICY departure_event_record ON departure_event FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = departure_event.return_id));
CREATE POLICY departure_event_system ON departure_event TO intake_projections, intake_worker USING (true);
CREATE POLICY departure_event_for_nobody ON departure_event AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY departure_event_no_monitor ON departure_event AS RESTRICTIVE FOR INSERT TO intake_acts
  WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY departure_event_no_partner ON departure_event AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON departure_event TO intake_acts;
GRANT SELECT ON departure_event TO intake_projections, intake_worker;
