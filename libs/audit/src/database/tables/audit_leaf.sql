CREATE TRIGGER audit_leaf_append_only BEFORE UPDATE OR TRUNCATE ON audit_leaf FOR EACH STATEMENT EXECUTE FUNCTION refuse_rewriting();
CREATE TRIGGER audit_leaf_gapless AFTER INSERT ON audit_leaf REFERENCING NEW TABLE AS appended FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_gap();
CREATE TRIGGER audit_leaf_kept AFTER DELETE ON audit_leaf REFERENCING OLD TABLE AS ended FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_end_before_entry();

ALTER TABLE audit_leaf ENABLE ROW LEVEL SECURITY;
CREATE POLICY audit_leaf_append ON audit_leaf FOR INSERT
  WITH CHECK ((SELECT current_setting('app.roles', true) = 'system' AND current_setting('app.organisation', true) = 'system'));
CREATE POLICY audit_leaf_read ON audit_leaf FOR SELECT
  USING (
    (SELECT current_setting('app.roles', true) = 'system' AND current_setting('app.organisation', true) = 'system')
    OR (SELECT string_to_array(coalesce(current_setting('app.roles', true), ''), ',') && ARRAY['monitor', 'auditor'])
    OR (SELECT string_to_array(coalesce(current_setting('app.roles', true), ''), ',') && ARRAY['dpo'])
    AND sees_audit_entry(audit_entry_id)
  );
