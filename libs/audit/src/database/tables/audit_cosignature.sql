CREATE TRIGGER audit_cosignature_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON audit_cosignature FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_rewriting();

ALTER TABLE audit_cosignature ENABLE ROW LEVEL SECURITY;
CREATE POLICY audit_cosignature_append ON audit_cosignature FOR INSERT
  WITH CHECK (
    (SELECT current_setting('app.roles', true) = 'system' AND current_setting('app.organisation', true) = 'system')
    OR (SELECT string_to_array(coalesce(current_setting('app.roles', true), ''), ',') && ARRAY['monitor', 'auditor'])
  );
CREATE POLICY audit_cosignature_read ON audit_cosignature FOR SELECT USING (true);
