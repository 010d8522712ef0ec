CREATE TRIGGER audit_checkpoint_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON audit_checkpoint FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_rewriting();

ALTER TABLE audit_checkpoint ENABLE ROW LEVEL SECURITY;
CREATE POLICY audit_checkpoint_append ON audit_checkpoint FOR INSERT
  WITH CHECK ((SELECT current_setting('app.roles', true) = 'system' AND current_setting('app.organisation', true) = 'system'));
CREATE POLICY audit_checkpoint_read ON audit_checkpoint FOR SELECT USING (true);
