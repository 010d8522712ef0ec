CREATE TRIGGER person_identity_rescores AFTER UPDATE OF sealed ON person_identity FOR EACH ROW EXECUTE FUNCTION rescore_after_correction();

-- Identities are encrypted, and closed to oversight roles whatever other role the account has.
ALTER TABLE person_identity ENABLE ROW LEVEL SECURITY;
CREATE POLICY person_identity_client ON person_identity FOR SELECT TO intake_acts
  USING (
    NOT (SELECT app_has_role('monitor'))
    AND EXISTS (
      SELECT
      FROM case_access a
      WHERE a.return_id = person_identity.return_id AND a.user_id = (SELECT current_setting('app.user_id', true)) AND a.ended_at IS NULL
    )
  );
CREATE POLICY person_identity_consented ON person_identity FOR SELECT TO intake_acts
  USING ((SELECT app_has_role('monitor')) AND is_consent_valid(return_id, person_ref, 'CN-06'));
CREATE POLICY person_identity_emergency ON person_identity FOR SELECT TO intake_acts
  USING (
    is_open_in_emergency(return_id)
    AND (coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%' OR partner_may_know(return_id, person_ref))
  );
CREATE POLICY person_identity_linked ON person_identity FOR SELECT TO intake_acts
  USING ((SELECT current_setting('app.user_id', true) LIKE 'link|%') AND is_open_to_link(return_id));
CREATE POLICY person_identity_own ON person_identity TO intake_acts
  USING (
    NOT (SELECT app_has_role('monitor'))
    AND EXISTS (
      SELECT
      FROM planned_return p
      WHERE p.return_id = person_identity.return_id
        AND p.organisation = (SELECT current_setting('app.organisation', true))
        AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo') OR app_has_role('assessor'))
    )
  );
CREATE POLICY person_identity_for_nobody ON person_identity AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY person_identity_who_left ON person_identity AS RESTRICTIVE FOR SELECT TO intake_acts
  USING (
    (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('dpo'))
    OR EXISTS (SELECT FROM person n WHERE n.person_ref = person_identity.person_ref AND n.left_at IS NULL)
  );

GRANT SELECT, INSERT, UPDATE ON person_identity TO intake_acts;
