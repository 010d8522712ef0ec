ALTER TABLE audit_entry ENABLE ROW LEVEL SECURITY;
CREATE POLICY audit_entry_record ON audit_entry FOR INSERT TO country_risk_app
  WITH CHECK (
    (SELECT acts_for_the_system())
    OR actor = (SELECT current_setting('app.user_id', true))
    AND organisation = (SELECT current_setting('app.organisation', true))
  );
CREATE POLICY audit_entry_sequence ON audit_entry FOR SELECT TO country_risk_app
  USING (
    (SELECT current_setting('app.roles', true) = 'system' AND current_setting('app.organisation', true) = 'system')
    OR (SELECT string_to_array(coalesce(current_setting('app.roles', true), ''), ',') && ARRAY['monitor', 'auditor'])
    OR organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT string_to_array(coalesce(current_setting('app.roles', true), ''), ',') && ARRAY['dpo'])
  );

GRANT SELECT, INSERT ON audit_entry TO country_risk_app;

GRANT EXECUTE ON FUNCTION end_audit_entries TO country_risk_app;
