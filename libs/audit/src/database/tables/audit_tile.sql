CREATE TRIGGER audit_tile_append_only BEFORE DELETE OR UPDATE OR TRUNCATE ON audit_tile FOR EACH STATEMENT
  EXECUTE FUNCTION refuse_rewriting();

ALTER TABLE audit_tile ENABLE ROW LEVEL SECURITY;
CREATE POLICY audit_tile_append ON audit_tile FOR INSERT
  WITH CHECK ((SELECT current_setting('app.roles', true) = 'system' AND current_setting('app.organisation', true) = 'system'));
CREATE POLICY audit_tile_read ON audit_tile FOR SELECT USING (true);
