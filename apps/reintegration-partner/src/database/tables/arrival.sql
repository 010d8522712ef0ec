CREATE TRIGGER arrival_no_teller_of_erased BEFORE INSERT OR UPDATE OF recorded_for ON arrival FOR EACH ROW
  WHEN (new.recorded_for IS NOT NULL) EXECUTE FUNCTION omit_reporter_of_erased();

ALTER TABLE arrival ENABLE ROW LEVEL SECURITY;
CREATE POLICY arrival_own ON arrival FOR SELECT
  USING (
    organisation = (SELECT own_organisation())
    AND (SELECT has_role('partner-coordinator', 'partner-caseworker'))
    OR by_liaison
    AND (SELECT has_role('partner-liaison'))
  );
CREATE POLICY arrival_seen_to ON arrival FOR UPDATE
  USING (
    (SELECT acts_for_the_system())
    OR organisation = (SELECT own_organisation())
    AND (SELECT has_role('partner-coordinator', 'partner-caseworker'))
    OR by_liaison
    AND (SELECT has_role('partner-liaison'))
  );
CREATE POLICY arrival_system ON arrival USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON arrival TO reintegration_partner_app;
