ALTER TABLE audit_entry ENABLE ROW LEVEL SECURITY;
CREATE POLICY audit_entry_read ON audit_entry FOR SELECT TO intake_acts
  USING (
    (SELECT current_setting('app.roles', true) = 'system' AND current_setting('app.organisation', true) = 'system')
    OR (SELECT string_to_array(coalesce(current_setting('app.roles', true), ''), ',') && ARRAY['monitor', 'auditor'])
    OR organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT string_to_array(coalesce(current_setting('app.roles', true), ''), ',') && ARRAY['dpo'])
  );
CREATE POLICY audit_entry_record ON audit_entry FOR INSERT TO intake_projections, intake_worker
  WITH CHECK (
    (SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system'))
    OR actor = (SELECT current_setting('app.user_id', true))
    AND organisation = (SELECT current_setting('app.organisation', true))
  );
CREATE POLICY audit_entry_sequence ON audit_entry FOR SELECT TO intake_worker USING (true);
CREATE POLICY audit_entry_sign ON audit_entry FOR INSERT TO intake_acts
  WITH CHECK (actor = (SELECT current_setting('app.user_id', true)) AND organisation = (SELECT current_setting('app.organisation', true)));
CREATE POLICY audit_entry_for_nobody ON audit_entry AS RESTRICTIVE FOR SELECT TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT ON audit_entry TO intake_acts, intake_worker;
GRANT INSERT ON audit_entry TO intake_projections;

GRANT SELECT, USAGE ON SEQUENCE audit_entry_audit_entry_id_seq TO intake_acts, intake_projections, intake_worker;

-- Intake keeps the plan of every function for the session: with row-level security, planning costs far more than running.
ALTER FUNCTION queue_for_audit_log SET plan_cache_mode = force_generic_plan;
ALTER FUNCTION refuse_gap SET plan_cache_mode = force_generic_plan;
ALTER FUNCTION refuse_rewriting SET plan_cache_mode = force_generic_plan;
ALTER FUNCTION refuse_unlogged SET plan_cache_mode = force_generic_plan;
ALTER FUNCTION sees_audit_entry SET plan_cache_mode = force_generic_plan;
GRANT EXECUTE ON FUNCTION end_audit_entries TO intake_worker;
