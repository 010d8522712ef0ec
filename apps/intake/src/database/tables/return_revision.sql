CREATE TRIGGER return_revision_additive BEFORE INSERT ON return_revision FOR EACH ROW WHEN (new.additive)
  EXECUTE FUNCTION refuse_false_addition();
CREATE TRIGGER return_revision_changes BEFORE INSERT ON return_revision FOR EACH ROW WHEN (new.revision > 1)
  EXECUTE FUNCTION note_revision_changes();
CREATE TRIGGER return_revision_keeps_disclosure AFTER INSERT ON return_revision FOR EACH ROW WHEN (new.revision > 1
  AND (new.facts ->> 'exposedGroup') IS DISTINCT FROM 'yes') EXECUTE FUNCTION refuse_lost_disclosure();
CREATE TRIGGER return_revision_one_destination BEFORE INSERT ON return_revision FOR EACH ROW
  WHEN (new.destination_country IS DISTINCT FROM NULLIF(new.facts ->> 'destinationCountry', 'unknown')
  OR new.destination_region IS DISTINCT FROM NULLIF(new.facts ->> 'destinationRegion', 'unknown'))
  EXECUTE FUNCTION refuse_row('The destination is that of the facts');
CREATE TRIGGER return_revision_salt BEFORE UPDATE ON return_revision FOR EACH ROW WHEN (old.facts IS DISTINCT FROM new.facts
  OR old.persons IS DISTINCT FROM new.persons OR old.window_earliest IS DISTINCT FROM new.window_earliest
  OR old.window_latest IS DISTINCT FROM new.window_latest OR old.excluded_places IS DISTINCT FROM new.excluded_places
  OR old.added_services IS DISTINCT FROM new.added_services)
  EXECUTE FUNCTION erase_revision_salt();

ALTER TABLE return_revision ENABLE ROW LEVEL SECURITY;
CREATE POLICY return_revision_read ON return_revision FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = return_revision.return_id));
CREATE POLICY return_revision_record ON return_revision FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = return_revision.return_id));
CREATE POLICY return_revision_system ON return_revision TO intake_projections, intake_worker USING (true);
CREATE POLICY return_revision_for_nobody ON return_revision AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY return_revision_no_monitor ON return_revision AS RESTRICTIVE FOR INSERT TO intake_acts
  WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY return_revision_no_partner ON return_revision AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON return_revision TO intake_acts;
GRANT SELECT ON return_revision TO intake_projections, intake_worker;
