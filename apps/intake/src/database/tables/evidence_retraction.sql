CREATE CONSTRAINT TRIGGER evidence_retraction_not_ahead AFTER INSERT ON evidence_retraction DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
  WHEN (new.revision > 1) EXECUTE FUNCTION refuse_evidence_ahead();
CREATE TRIGGER evidence_retraction_touches_insert AFTER INSERT ON evidence_retraction REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
  EXECUTE FUNCTION reevaluate_changed_returns();
CREATE TRIGGER evidence_retraction_with_its_revision AFTER INSERT ON evidence_retraction REFERENCING NEW TABLE AS filed FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_late_evidence();

ALTER TABLE evidence_retraction ENABLE ROW LEVEL SECURITY;
CREATE POLICY evidence_retraction_by_referral ON evidence_retraction FOR INSERT TO intake_acts
  WITH CHECK (
    (SELECT current_setting('app.user_id', true) = 'system|referral')
    AND EXISTS (
      SELECT FROM evidence e
      WHERE e.return_id = evidence_retraction.return_id AND e.evidence_id = evidence_retraction.evidence_id AND e.kind = 'EV-07'
    )
  );
CREATE POLICY evidence_retraction_of_link ON evidence_retraction FOR INSERT TO intake_acts
  WITH CHECK (
    (SELECT app_has_role('senior-officer'))
    AND EXISTS (
      SELECT
      FROM evidence e
        JOIN planned_return p USING (return_id)
      WHERE e.return_id = evidence_retraction.return_id
        AND e.evidence_id = evidence_retraction.evidence_id
        AND e.issuer_user LIKE 'link|%'
        AND e.outcome = 'favourable'
        AND p.organisation = (SELECT current_setting('app.organisation', true))
    )
  );
CREATE POLICY evidence_retraction_read ON evidence_retraction FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = evidence_retraction.return_id));
CREATE POLICY evidence_retraction_record ON evidence_retraction FOR INSERT TO intake_acts
  WITH CHECK (
    EXISTS (SELECT FROM planned_return p WHERE p.return_id = evidence_retraction.return_id)
    AND EXISTS (
      SELECT
      FROM evidence e
      WHERE e.return_id = evidence_retraction.return_id
        AND e.evidence_id = evidence_retraction.evidence_id
        AND (e.issuer_user IS NULL OR e.issuer_user = (SELECT current_setting('app.user_id', true)))
        AND (
          e.outcome <> 'adverse'
          OR e.issuer_user IS NOT NULL
          OR NOT (SELECT app_has_role('officer'))
          OR (SELECT app_has_role('senior-officer'))
        )
    )
  );
CREATE POLICY evidence_retraction_system ON evidence_retraction TO intake_projections, intake_worker USING (true);
CREATE POLICY evidence_retraction_for_nobody ON evidence_retraction AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY evidence_retraction_no_monitor ON evidence_retraction AS RESTRICTIVE FOR INSERT TO intake_acts
  WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY evidence_retraction_no_partner ON evidence_retraction AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON evidence_retraction TO intake_acts;
GRANT SELECT ON evidence_retraction TO intake_projections, intake_worker;
