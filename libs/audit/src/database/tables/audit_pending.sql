CREATE TRIGGER audit_pending_logged AFTER DELETE ON audit_pending REFERENCING OLD TABLE AS dropped FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_unlogged();

ALTER TABLE audit_pending ENABLE ROW LEVEL SECURITY;
CREATE POLICY audit_pending_number ON audit_pending FOR DELETE
  USING ((SELECT current_setting('app.roles', true) = 'system' AND current_setting('app.organisation', true) = 'system'));
CREATE POLICY audit_pending_read ON audit_pending FOR SELECT USING (true);
