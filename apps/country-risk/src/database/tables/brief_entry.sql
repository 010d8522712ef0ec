ALTER TABLE brief_entry ENABLE ROW LEVEL SECURITY;
CREATE POLICY brief_entry_change ON brief_entry FOR UPDATE USING ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY brief_entry_enter ON brief_entry FOR INSERT WITH CHECK ((SELECT acts_for_the_system()) OR (SELECT has_role('analyst')));
CREATE POLICY brief_entry_read ON brief_entry FOR SELECT USING (true);

GRANT SELECT, INSERT, UPDATE (topic, region, kind, text, passage_ids, outside_source, starter_digest, revision, written_by, checked_at,
  checked_by, removed_at) ON brief_entry TO country_risk_app;
