ALTER TABLE second_analyst_alert ENABLE ROW LEVEL SECURITY;
CREATE POLICY second_analyst_alert_system ON second_analyst_alert USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, DELETE ON second_analyst_alert TO country_risk_app;
