CREATE TRIGGER partner_fit BEFORE INSERT ON offer FOR EACH ROW EXECUTE FUNCTION refuse_unfit_partner();
CREATE TRIGGER partner_fit_again BEFORE UPDATE OF state ON offer FOR EACH ROW WHEN (new.state = 'open'
  AND old.state NOT IN ('open', 'silent')) EXECUTE FUNCTION refuse_unfit_partner();

ALTER TABLE offer ENABLE ROW LEVEL SECURITY;
CREATE POLICY offer_answered ON offer FOR UPDATE
  USING (
    (SELECT acts_for_the_system())
    OR organisation = (SELECT own_organisation())
    AND (SELECT has_role('partner-coordinator'))
    OR by_liaison
    AND (SELECT has_role('partner-liaison'))
  )
  WITH CHECK ((SELECT acts_for_the_system()));
CREATE POLICY offer_of_authority ON offer FOR SELECT
  USING ((SELECT acts_for_the_system()) OR (SELECT has_role('officer', 'senior-officer', 'monitor')) AND sees_case(case_ref));
CREATE POLICY offer_own ON offer FOR SELECT
  USING (
    state IN ('open', 'silent', 'confirmed')
    AND pause IS DISTINCT FROM 'hidden'
    AND (
      organisation = (SELECT own_organisation())
      AND (SELECT has_role('partner-coordinator', 'partner-caseworker'))
      OR by_liaison
      AND (SELECT has_role('partner-liaison'))
    )
  );
CREATE POLICY offer_system ON offer USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON offer TO reintegration_partner_app;
