ALTER TABLE journey ENABLE ROW LEVEL SECURITY;
CREATE POLICY journey_own ON journey TO intake_acts
  USING (
    organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo'))
  );
CREATE POLICY journey_read ON journey FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM journey_return r WHERE r.journey_id = journey.journey_id AND r.version = journey.version));
CREATE POLICY journey_system ON journey FOR SELECT TO intake_projections, intake_worker USING (true);
CREATE POLICY journey_for_nobody ON journey AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY journey_not_of_others ON journey AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK (NOT is_journey_of_others(journey_id));

GRANT SELECT, INSERT ON journey TO intake_acts;
GRANT SELECT ON journey TO intake_projections, intake_worker;
