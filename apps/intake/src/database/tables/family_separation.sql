ALTER TABLE family_separation ENABLE ROW LEVEL SECURITY;
CREATE POLICY family_separation_read ON family_separation FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = family_separation.return_id));
CREATE POLICY family_separation_record ON family_separation FOR INSERT TO intake_acts
  WITH CHECK (
    EXISTS (SELECT FROM planned_return p WHERE p.return_id = family_separation.return_id)
    AND decided_by = (SELECT current_setting('app.user_id', true))
  );
CREATE POLICY family_separation_system ON family_separation TO intake_projections, intake_worker USING (true);
CREATE POLICY family_separation_for_nobody ON family_separation AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY family_separation_no_monitor ON family_separation AS RESTRICTIVE FOR INSERT TO intake_acts
  WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY family_separation_no_partner ON family_separation AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON family_separation TO intake_acts;
GRANT SELECT ON family_separation TO intake_projections, intake_worker;
