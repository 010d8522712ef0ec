CREATE TRIGGER approval_suspension_on_record AFTER INSERT ON approval_suspension REFERENCING NEW TABLE AS suspended FOR EACH STATEMENT
  EXECUTE FUNCTION record_suspensions();

ALTER TABLE approval_suspension ENABLE ROW LEVEL SECURITY;
CREATE POLICY approval_suspension_read ON approval_suspension FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = approval_suspension.return_id));
CREATE POLICY approval_suspension_record ON approval_suspension FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = approval_suspension.return_id));
CREATE POLICY approval_suspension_system ON approval_suspension TO intake_projections, intake_worker USING (true);
CREATE POLICY approval_suspension_for_nobody ON approval_suspension AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY approval_suspension_no_partner ON approval_suspension AS RESTRICTIVE FOR SELECT TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON approval_suspension TO intake_acts, intake_projections, intake_worker;
