ALTER TABLE reintegration_claim ENABLE ROW LEVEL SECURITY;
CREATE POLICY reintegration_claim_read ON reintegration_claim FOR SELECT TO intake_acts
  USING (plan_sides(plan_id) <> '{}');
CREATE POLICY reintegration_claim_submit ON reintegration_claim FOR INSERT TO intake_acts
  WITH CHECK (state = 'submitted' AND (SELECT app_has_role('partner-coordinator')) AND plan_sides(plan_id) && '{partner}');
CREATE POLICY reintegration_claim_decide ON reintegration_claim FOR UPDATE TO intake_acts USING (plan_sides(plan_id) && '{authority}');
CREATE POLICY reintegration_claim_system ON reintegration_claim FOR SELECT TO intake_worker USING (true);
CREATE POLICY reintegration_claim_for_nobody ON reintegration_claim AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE (state, decided_at, paid_on, partly_paid) ON reintegration_claim TO intake_acts;
GRANT SELECT ON reintegration_claim TO intake_worker;
