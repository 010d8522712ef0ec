CREATE TRIGGER stop_holds_namesakes AFTER INSERT ON stop FOR EACH ROW WHEN (new.cause NOT IN ('same-person', 'referral'))
  EXECUTE FUNCTION hold_name_matches();
CREATE TRIGGER stop_touches_insert AFTER INSERT ON stop REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
  EXECUTE FUNCTION reevaluate_changed_returns();
CREATE TRIGGER stop_whereabouts AFTER INSERT ON stop FOR EACH ROW WHEN (new.cause = 'person-missing')
  EXECUTE FUNCTION hold_after_whereabouts_change();

ALTER TABLE stop ENABLE ROW LEVEL SECURITY;
CREATE POLICY stop_read ON stop FOR SELECT TO intake_acts USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = stop.return_id));
CREATE POLICY stop_record ON stop FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = stop.return_id));
CREATE POLICY stop_system ON stop TO intake_projections, intake_worker USING (true);
CREATE POLICY stop_for_nobody ON stop AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY stop_no_partner ON stop AS RESTRICTIVE FOR SELECT TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));
CREATE POLICY stop_of_partner ON stop AS RESTRICTIVE FOR INSERT TO intake_acts
  WITH CHECK (
    (SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%')
    OR stopped_by = (SELECT current_setting('app.user_id', true))
  );

GRANT SELECT, INSERT ON stop TO intake_acts;
GRANT SELECT ON stop TO intake_projections, intake_worker;
