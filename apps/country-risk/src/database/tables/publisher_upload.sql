ALTER TABLE publisher_upload ENABLE ROW LEVEL SECURITY;
CREATE POLICY publisher_upload_own ON publisher_upload
  USING ((SELECT acts_for_the_system()) OR ((SELECT has_role('analyst')) AND uploaded_by = current_setting('app.user_id', true)));

GRANT SELECT, INSERT, DELETE ON publisher_upload TO country_risk_app;
