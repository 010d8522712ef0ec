-- Triggers of one kind fire in alphabetical order. Those that place holds are named to fire before approval_cleared, the approval guard
-- (functions/approval/refuse_uncleared_approval.sql).
CREATE TRIGGER approval_a_holds BEFORE INSERT ON approval FOR EACH ROW EXECUTE FUNCTION hold_before_signature();
CREATE TRIGGER approval_a_holds_with_family BEFORE INSERT ON approval FOR EACH ROW WHEN (new.kind <> 'carried')
  EXECUTE FUNCTION hold_with_family();
CREATE TRIGGER approval_by_another AFTER INSERT ON approval FOR EACH ROW WHEN (new.kind = 'reconfirmed')
  EXECUTE FUNCTION refuse_conflicting_roles();
CREATE TRIGGER approval_cleared BEFORE INSERT ON approval FOR EACH ROW EXECUTE FUNCTION refuse_uncleared_approval();
CREATE TRIGGER approval_has_consent BEFORE INSERT ON approval FOR EACH ROW WHEN (new.kind <> 'carried')
  EXECUTE FUNCTION refuse_without_consent();
CREATE TRIGGER approval_kept_apart BEFORE INSERT ON approval FOR EACH ROW WHEN (new.kind <> 'carried')
  EXECUTE FUNCTION refuse_sharing_with_removed_relative();
CREATE TRIGGER approval_of_reviewed_persons BEFORE INSERT ON approval FOR EACH ROW EXECUTE FUNCTION refuse_unreviewed_persons();

ALTER TABLE approval ENABLE ROW LEVEL SECURITY;
CREATE POLICY approval_read ON approval FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = approval.return_id));
CREATE POLICY approval_record ON approval FOR INSERT TO intake_acts
  WITH CHECK (
    EXISTS (SELECT FROM planned_return p WHERE p.return_id = approval.return_id)
    AND (confirmed_by IS NULL OR confirmed_by = (SELECT current_setting('app.user_id', true)))
  );
CREATE POLICY approval_system ON approval TO intake_projections, intake_worker USING (true);
CREATE POLICY approval_for_nobody ON approval AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY approval_no_monitor ON approval AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY approval_no_partner ON approval AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON approval TO intake_acts;
GRANT SELECT ON approval TO intake_projections, intake_worker;
