CREATE TRIGGER service_choice_stamped BEFORE INSERT ON service_choice FOR EACH ROW EXECUTE FUNCTION stamp_choice();
CREATE TRIGGER service_choice_touches_insert AFTER INSERT ON service_choice REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
  EXECUTE FUNCTION reevaluate_changed_returns();
CREATE TRIGGER service_choice_word_of_the_person BEFORE INSERT ON service_choice FOR EACH ROW WHEN (new.service = 'SV-15'
  AND new.choice = 'accepted') EXECUTE FUNCTION refuse_tracing_after_refusal();

ALTER TABLE service_choice ENABLE ROW LEVEL SECURITY;
CREATE POLICY service_choice_read ON service_choice FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = service_choice.return_id));
CREATE POLICY service_choice_record ON service_choice FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = service_choice.return_id));
CREATE POLICY service_choice_system ON service_choice TO intake_projections, intake_worker USING (true);
CREATE POLICY service_choice_for_nobody ON service_choice AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY service_choice_no_monitor ON service_choice AS RESTRICTIVE FOR INSERT TO intake_acts
  WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY service_choice_no_partner ON service_choice AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON service_choice TO intake_acts;
GRANT SELECT ON service_choice TO intake_projections, intake_worker;
