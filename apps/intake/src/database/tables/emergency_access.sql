CREATE TRIGGER emergency_access_few BEFORE INSERT ON emergency_access FOR EACH ROW EXECUTE FUNCTION refuse_many_emergencies();
CREATE TRIGGER emergency_access_few_of_partner BEFORE INSERT ON emergency_access FOR EACH ROW WHEN (new.role LIKE 'partner-%')
  EXECUTE FUNCTION refuse_many_emergencies_of_partner();

ALTER TABLE emergency_access ENABLE ROW LEVEL SECURITY;
CREATE POLICY emergency_access_open ON emergency_access FOR INSERT TO intake_acts
  WITH CHECK (
    user_id = (SELECT current_setting('app.user_id', true))
    AND EXISTS (SELECT FROM planned_return p WHERE p.return_id = emergency_access.return_id)
  );
CREATE POLICY emergency_access_read ON emergency_access FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = emergency_access.return_id));
CREATE POLICY emergency_access_for_nobody ON emergency_access AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY emergency_access_no_partner ON emergency_access AS RESTRICTIVE FOR SELECT TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON emergency_access TO intake_acts;
