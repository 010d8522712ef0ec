CREATE TRIGGER no_suspends_own_files AFTER INSERT ON recheck FOR EACH ROW WHEN (new.kind = 'consent' AND new.outcome = 'fails')
  EXECUTE FUNCTION suspend_after_linked_refusal();
CREATE TRIGGER recheck_holds_namesakes AFTER INSERT ON recheck FOR EACH ROW WHEN (new.outcome = 'fails'
  AND new.kind IN ('fitness', 'litigation')) EXECUTE FUNCTION hold_name_matches();
CREATE TRIGGER recheck_touches_insert AFTER INSERT ON recheck REFERENCING NEW TABLE AS changed FOR EACH ROW WHEN (new.outcome = 'fails')
  EXECUTE FUNCTION reevaluate_changed_returns();

ALTER TABLE recheck ENABLE ROW LEVEL SECURITY;
CREATE POLICY recheck_read ON recheck FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = recheck.return_id));
CREATE POLICY recheck_record ON recheck FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = recheck.return_id));
CREATE POLICY recheck_system ON recheck TO intake_projections, intake_worker USING (true);
CREATE POLICY recheck_for_nobody ON recheck AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY recheck_no_monitor ON recheck AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY recheck_no_partner ON recheck AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON recheck TO intake_acts;
GRANT SELECT ON recheck TO intake_projections, intake_worker;
