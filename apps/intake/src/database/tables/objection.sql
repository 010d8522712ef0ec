CREATE TRIGGER objection_holds_namesakes AFTER INSERT ON objection FOR EACH ROW WHEN (true) EXECUTE FUNCTION hold_name_matches();
CREATE TRIGGER objection_touches_insert AFTER INSERT ON objection REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
  EXECUTE FUNCTION reevaluate_changed_returns();

ALTER TABLE objection ENABLE ROW LEVEL SECURITY;
CREATE POLICY objection_read ON objection FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = objection.return_id));
CREATE POLICY objection_record ON objection FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = objection.return_id));
CREATE POLICY objection_system ON objection TO intake_projections, intake_worker USING (true);
CREATE POLICY objection_for_nobody ON objection AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY objection_no_partner ON objection AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON objection TO intake_acts;
GRANT SELECT ON objection TO intake_projections, intake_worker;
