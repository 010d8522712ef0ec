ALTER TABLE capacity_question ENABLE ROW LEVEL SECURITY;
CREATE POLICY capacity_question_system ON capacity_question USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE, DELETE ON capacity_question TO reintegration_partner_app;
