ALTER TABLE indicator_import ENABLE ROW LEVEL SECURITY;
CREATE POLICY indicator_import_change ON indicator_import FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY indicator_import_enter ON indicator_import FOR INSERT
  WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY indicator_import_read ON indicator_import FOR SELECT USING (true);
-- The service withdraws its own preview of a feed when the publisher reports something newer.
CREATE POLICY indicator_import_withdraw ON indicator_import FOR DELETE
  USING ((SELECT acts_for_the_system()) AND status = 'previewed' AND parsed ? 'fetchedAt');

GRANT SELECT, INSERT, UPDATE, DELETE ON indicator_import TO country_risk_app;
