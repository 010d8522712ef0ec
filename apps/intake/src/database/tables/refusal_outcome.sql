ALTER TABLE refusal_outcome ENABLE ROW LEVEL SECURITY;
CREATE POLICY refusal_outcome_read ON refusal_outcome FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = refusal_outcome.return_id));
CREATE POLICY refusal_outcome_record ON refusal_outcome FOR INSERT TO intake_acts
  WITH CHECK (EXISTS (SELECT FROM planned_return p WHERE p.return_id = refusal_outcome.return_id));
CREATE POLICY refusal_outcome_system ON refusal_outcome TO intake_projections, intake_worker USING (true);
CREATE POLICY refusal_outcome_for_nobody ON refusal_outcome AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY refusal_outcome_no_monitor ON refusal_outcome AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY refusal_outcome_no_partner ON refusal_outcome AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON refusal_outcome TO intake_acts;
GRANT SELECT ON refusal_outcome TO intake_projections, intake_worker;
