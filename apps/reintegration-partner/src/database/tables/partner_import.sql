ALTER TABLE partner_import ENABLE ROW LEVEL SECURITY;
CREATE POLICY partner_import_kept ON partner_import USING ((SELECT has_role('operator')));

GRANT SELECT, INSERT, UPDATE, DELETE ON partner_import TO reintegration_partner_app;
