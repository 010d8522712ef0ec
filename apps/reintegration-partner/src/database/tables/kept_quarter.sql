ALTER TABLE kept_quarter ENABLE ROW LEVEL SECURITY;
CREATE POLICY kept_quarter_system ON kept_quarter USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT ON kept_quarter TO reintegration_partner_app;
