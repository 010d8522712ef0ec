ALTER TABLE added_publisher ENABLE ROW LEVEL SECURITY;
CREATE POLICY added_publisher_change ON added_publisher FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY added_publisher_enter ON added_publisher FOR INSERT
  WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY added_publisher_read ON added_publisher FOR SELECT USING (true);

GRANT SELECT, INSERT ON added_publisher TO country_risk_app;
-- The rule and the first edition, which the second analyst confirms, cannot be changed.
GRANT UPDATE (status, last_layout, confirmed_at, confirmed_by, withdrawal_asked_at, withdrawal_asked_by, withdrawal_asked_person,
  withdrawal_reason, withdrawn_at, withdrawn_by) ON added_publisher TO country_risk_app;
