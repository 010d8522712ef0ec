CREATE TRIGGER follow_up_no_teller_of_erased BEFORE INSERT OR UPDATE OF recorded_for ON follow_up FOR EACH ROW
  WHEN (new.recorded_for IS NOT NULL) EXECUTE FUNCTION omit_reporter_of_erased();

ALTER TABLE follow_up ENABLE ROW LEVEL SECURITY;
CREATE POLICY follow_up_made ON follow_up FOR UPDATE
  USING (
    (SELECT acts_for_the_system())
    OR organisation = (SELECT own_organisation())
    AND (SELECT has_role('partner-coordinator', 'partner-caseworker'))
    OR by_liaison
    AND (SELECT has_role('partner-liaison'))
  );
CREATE POLICY follow_up_own ON follow_up FOR SELECT
  USING (
    organisation = (SELECT own_organisation())
    AND (SELECT has_role('partner-coordinator', 'partner-caseworker'))
    OR by_liaison
    AND (SELECT has_role('partner-liaison'))
  );
CREATE POLICY follow_up_system ON follow_up USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON follow_up TO reintegration_partner_app;
