CREATE TRIGGER directory_change AFTER INSERT OR DELETE OR UPDATE OF places, genders, mixed, excludes, active ON partner_service
  FOR EACH ROW EXECUTE FUNCTION note_directory_change();
CREATE TRIGGER directory_changed AFTER INSERT OR DELETE OR UPDATE OF places, genders, mixed, excludes, active ON partner_service
  FOR EACH STATEMENT EXECUTE FUNCTION raise_directory_version();

ALTER TABLE partner_service ENABLE ROW LEVEL SECURITY;
CREATE POLICY partner_service_kept ON partner_service USING ((SELECT acts_for_the_system()) OR may_edit_partner(partner_id));
CREATE POLICY partner_service_seen ON partner_service FOR SELECT USING ((SELECT acts_for_the_system()) OR sees_partner(partner_id));

GRANT SELECT, INSERT, UPDATE ON partner_service TO reintegration_partner_app;
