-- Triggers of one kind fire in alphabetical order: first restore, index and hold checks, then departure_cleared, which locks the party,
-- then the journey.
CREATE TRIGGER departure_a_after_restore BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT new.outside)
  EXECUTE FUNCTION refuse_departure_after_restore();
CREATE TRIGGER departure_a_awaits_index BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT new.outside)
  EXECUTE FUNCTION refuse_unmatched_departure();
CREATE TRIGGER departure_a_holds BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT new.outside) EXECUTE FUNCTION hold_before_signature();
CREATE TRIGGER departure_a_holds_with_family BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT new.outside)
  EXECUTE FUNCTION hold_with_family();
CREATE TRIGGER departure_cleared BEFORE INSERT ON departure FOR EACH ROW EXECUTE FUNCTION refuse_uncleared_departure();
CREATE TRIGGER departure_kept_apart BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT new.outside)
  EXECUTE FUNCTION refuse_sharing_with_removed_relative();
CREATE TRIGGER departure_names_everybody BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT new.outside)
  EXECUTE FUNCTION refuse_nameless_departure();
CREATE TRIGGER departure_of_reviewed_persons BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT new.outside)
  EXECUTE FUNCTION refuse_unreviewed_persons();
CREATE TRIGGER departure_on_journey BEFORE INSERT ON departure FOR EACH ROW WHEN (NOT new.outside)
  EXECUTE FUNCTION refuse_uncleared_journey();
CREATE TRIGGER departure_whereabouts AFTER INSERT ON departure FOR EACH ROW WHEN (new.outside)
  EXECUTE FUNCTION hold_after_whereabouts_change();

ALTER TABLE departure ENABLE ROW LEVEL SECURITY;
CREATE POLICY departure_read ON departure FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = departure.return_id));
CREATE POLICY departure_record ON departure FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = departure.return_id));
CREATE POLICY departure_system ON departure TO intake_projections, intake_worker USING (true);
CREATE POLICY departure_for_nobody ON departure AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY departure_no_monitor ON departure AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY departure_no_partner ON departure AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON departure TO intake_acts;
GRANT SELECT ON departure TO intake_projections, intake_worker;
