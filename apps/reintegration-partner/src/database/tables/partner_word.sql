ALTER TABLE partner_word ENABLE ROW LEVEL SECURITY;
CREATE POLICY partner_word_system ON partner_word USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT ON partner_word TO reintegration_partner_app;
