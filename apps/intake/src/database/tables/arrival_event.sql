CREATE TRIGGER arrival_event_halts AFTER INSERT ON arrival_event FOR EACH ROW WHEN (reports_danger(new.kind, new.detail))
  EXECUTE FUNCTION hold_after_report();
CREATE TRIGGER arrival_event_holds_namesakes AFTER INSERT ON arrival_event FOR EACH ROW WHEN (new.kind <> 'follow-up-overdue')
  EXECUTE FUNCTION hold_name_matches();
CREATE TRIGGER arrival_event_retracts BEFORE INSERT ON arrival_event FOR EACH ROW WHEN (new.kind IN ('confirmed', 'retracted'))
  EXECUTE FUNCTION apply_arrival_retraction();
CREATE TRIGGER arrival_event_starts_plan AFTER INSERT ON arrival_event FOR EACH ROW WHEN (new.kind IN ('confirmed', 'retracted'))
  EXECUTE FUNCTION watch_reintegration('arrival');
CREATE TRIGGER arrival_event_updates_outcome AFTER INSERT ON arrival_event FOR EACH ROW WHEN (new.kind IN ('follow-up', 'concern'))
  EXECUTE FUNCTION watch_reintegration('outcome');
CREATE TRIGGER arrival_event_whereabouts AFTER INSERT ON arrival_event FOR EACH ROW WHEN (new.kind IN ('confirmed', 'missed', 'retracted')
  OR new.detail @> '{"secondInARow": true}'::jsonb) EXECUTE FUNCTION hold_after_whereabouts_change();

ALTER TABLE arrival_event ENABLE ROW LEVEL SECURITY;
CREATE POLICY arrival_event_read ON arrival_event FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = arrival_event.return_id));
CREATE POLICY arrival_event_system ON arrival_event TO intake_projections, intake_worker USING (true);
CREATE POLICY arrival_event_for_nobody ON arrival_event AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY arrival_event_no_partner ON arrival_event AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT ON arrival_event TO intake_acts, intake_worker;
GRANT SELECT, INSERT ON arrival_event TO intake_projections;
