CREATE TRIGGER concern_no_teller_of_erased BEFORE INSERT OR UPDATE OF recorded_for ON concern FOR EACH ROW
  WHEN (new.recorded_for IS NOT NULL) EXECUTE FUNCTION omit_reporter_of_erased();

ALTER TABLE concern ENABLE ROW LEVEL SECURITY;
CREATE POLICY concern_raised ON concern FOR INSERT
  WITH CHECK ((SELECT acts_for_the_system()) OR recorded_by = (SELECT own_account()) AND may_report_on_case(case_ref));
CREATE POLICY concern_system ON concern USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT ON concern TO reintegration_partner_app;
