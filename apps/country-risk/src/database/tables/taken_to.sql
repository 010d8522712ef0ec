ALTER TABLE taken_to ENABLE ROW LEVEL SECURITY;
CREATE POLICY taken_to_system ON taken_to USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE (country, named_revision), DELETE ON taken_to TO country_risk_app;
