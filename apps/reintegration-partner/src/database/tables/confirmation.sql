CREATE TRIGGER partner_fit BEFORE INSERT ON confirmation FOR EACH ROW EXECUTE FUNCTION refuse_unfit_partner();
CREATE TRIGGER partner_kept_apart BEFORE INSERT ON confirmation FOR EACH ROW EXECUTE FUNCTION refuse_shared_partner();

ALTER TABLE confirmation ENABLE ROW LEVEL SECURITY;
CREATE POLICY confirmation_given ON confirmation FOR INSERT
  WITH CHECK (
    (SELECT acts_for_the_system())
    OR recorded_by = (SELECT own_account())
    AND (said_by IS NOT NULL OR organisation = (SELECT own_organisation()) AND channel IN ('account', 'link'))
    AND answers_for(case_ref, partner_id)
  );
CREATE POLICY confirmation_kept ON confirmation FOR UPDATE
  USING ((SELECT acts_for_the_system()) OR state IN ('awaiting-call-back', 'standing', 'moved') AND answers_for(case_ref, partner_id));
CREATE POLICY confirmation_own ON confirmation FOR SELECT
  USING (
    (SELECT acts_for_the_system())
    OR organisation = (SELECT own_organisation())
    AND (SELECT has_role('partner-coordinator', 'partner-caseworker'))
    OR (SELECT has_role('partner-liaison'))
    AND (said_by IS NOT NULL OR answers_for(case_ref, partner_id))
  );
CREATE POLICY confirmation_system ON confirmation USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON confirmation TO reintegration_partner_app;
