ALTER TABLE attention_cleared ENABLE ROW LEVEL SECURITY;
CREATE POLICY attention_cleared_own ON attention_cleared USING ((SELECT acts_for_the_system()) OR false);

GRANT SELECT, INSERT, UPDATE, DELETE ON attention_cleared TO notification_app;
