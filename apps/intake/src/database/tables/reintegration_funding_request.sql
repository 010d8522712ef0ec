ALTER TABLE reintegration_funding_request ENABLE ROW LEVEL SECURITY;
CREATE POLICY reintegration_funding_request_read ON reintegration_funding_request FOR SELECT TO intake_acts
  USING (plan_sides(plan_id) <> '{}');
CREATE POLICY reintegration_funding_request_ask ON reintegration_funding_request FOR INSERT TO intake_acts
  WITH CHECK (state = 'open' AND (SELECT app_has_role('partner-coordinator')) AND plan_sides(plan_id) && '{partner}');
CREATE POLICY reintegration_funding_request_answer ON reintegration_funding_request FOR UPDATE TO intake_acts
  USING ((SELECT app_has_role('senior-officer')) AND plan_sides(plan_id) && '{authority}');
CREATE POLICY reintegration_funding_request_system ON reintegration_funding_request FOR SELECT TO intake_worker USING (true);
CREATE POLICY reintegration_funding_request_for_nobody ON reintegration_funding_request AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (state, decline_sealed) ON reintegration_funding_request TO intake_acts;
GRANT SELECT ON reintegration_funding_request TO intake_worker;
