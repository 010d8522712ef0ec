CREATE TRIGGER withdrawal_suspends AFTER INSERT ON withdrawal FOR EACH ROW EXECUTE FUNCTION suspend_ended_case('withdrawn');
CREATE TRIGGER withdrawal_suspends_own_files AFTER INSERT ON withdrawal FOR EACH ROW WHEN (new.by = 'person')
  EXECUTE FUNCTION suspend_after_linked_refusal();

ALTER TABLE withdrawal ENABLE ROW LEVEL SECURITY;
CREATE POLICY withdrawal_read ON withdrawal FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = withdrawal.return_id));
CREATE POLICY withdrawal_record ON withdrawal FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = withdrawal.return_id));
CREATE POLICY withdrawal_system ON withdrawal TO intake_projections, intake_worker USING (true);
CREATE POLICY withdrawal_for_nobody ON withdrawal AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY withdrawal_no_monitor ON withdrawal AS RESTRICTIVE FOR INSERT TO intake_acts
  WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY withdrawal_no_partner ON withdrawal AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON withdrawal TO intake_acts;
GRANT SELECT ON withdrawal TO intake_projections, intake_worker;
