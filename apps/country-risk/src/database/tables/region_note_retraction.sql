CREATE TRIGGER region_note_two_agree_in_time AFTER INSERT ON region_note_retraction FOR EACH ROW EXECUTE FUNCTION refuse_late_retraction();
CREATE TRIGGER region_note_warns_until_two_agree BEFORE INSERT ON region_note_retraction FOR EACH ROW
  EXECUTE FUNCTION refuse_retraction_by_one();

ALTER TABLE region_note_retraction ENABLE ROW LEVEL SECURITY;
CREATE POLICY region_note_retraction_enter ON region_note_retraction FOR INSERT WITH CHECK ((SELECT has_role('analyst')));
CREATE POLICY region_note_retraction_read ON region_note_retraction FOR SELECT USING (true);

GRANT SELECT, INSERT ON region_note_retraction TO country_risk_app;
