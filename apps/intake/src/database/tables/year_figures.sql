ALTER TABLE year_figures ENABLE ROW LEVEL SECURITY;
CREATE POLICY year_figures_read ON year_figures FOR SELECT TO intake_acts
  USING ((SELECT app_has_role('monitor') OR app_has_role('senior-officer') OR app_has_role('analyst')));
CREATE POLICY year_figures_system ON year_figures TO intake_worker USING ((SELECT is_system()));

GRANT SELECT ON year_figures TO intake_acts;
GRANT SELECT, INSERT ON year_figures TO intake_worker;
