ALTER TABLE harm_report ENABLE ROW LEVEL SECURITY;
CREATE POLICY harm_report_system ON harm_report USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, DELETE ON harm_report TO country_risk_app;
