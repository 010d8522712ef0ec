CREATE TRIGGER evidence_holds_namesakes AFTER INSERT ON evidence FOR EACH ROW WHEN (new.outcome = 'adverse')
  EXECUTE FUNCTION hold_name_matches();
CREATE TRIGGER evidence_in_doubt AFTER INSERT ON evidence FOR EACH ROW WHEN (new.issuer_role = 'partner' AND new.outcome = 'favourable'
  AND new.revision > 1) EXECUTE FUNCTION hold_after_partner_evidence();
CREATE CONSTRAINT TRIGGER evidence_not_ahead AFTER INSERT ON evidence DEFERRABLE INITIALLY DEFERRED FOR EACH ROW WHEN (new.revision > 1)
  EXECUTE FUNCTION refuse_evidence_ahead();
CREATE TRIGGER evidence_with_its_revision AFTER INSERT ON evidence REFERENCING NEW TABLE AS filed FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_late_evidence();
CREATE TRIGGER no_suspends_own_files AFTER INSERT ON evidence FOR EACH ROW WHEN (new.kind = 'EV-12' AND new.outcome = 'adverse')
  EXECUTE FUNCTION suspend_after_linked_refusal();

ALTER TABLE evidence ENABLE ROW LEVEL SECURITY;
CREATE POLICY evidence_read ON evidence FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = evidence.return_id));
CREATE POLICY evidence_record ON evidence FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = evidence.return_id));
CREATE POLICY evidence_system ON evidence TO intake_projections, intake_worker USING (true);
CREATE POLICY evidence_for_nobody ON evidence AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY evidence_no_monitor ON evidence AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY evidence_no_partner ON evidence AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON evidence TO intake_acts;
GRANT SELECT ON evidence TO intake_projections, intake_worker;
