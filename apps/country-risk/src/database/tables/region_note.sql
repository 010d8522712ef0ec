ALTER TABLE region_note ENABLE ROW LEVEL SECURITY;
CREATE POLICY region_note_change ON region_note FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY region_note_enter ON region_note FOR INSERT WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY region_note_read ON region_note FOR SELECT USING (true);

GRANT SELECT, INSERT, UPDATE (confirmed_at, confirmed_by, end_asked_by, end_asked_person, end_asked_reason, end_asked_at) ON region_note
  TO country_risk_app;
