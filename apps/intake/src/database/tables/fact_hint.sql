ALTER TABLE fact_hint ENABLE ROW LEVEL SECURITY;
CREATE POLICY fact_hint_own ON fact_hint TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = fact_hint.return_id));
CREATE POLICY fact_hint_for_nobody ON fact_hint AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY fact_hint_no_monitor ON fact_hint AS RESTRICTIVE FOR INSERT TO intake_acts WITH CHECK ((SELECT NOT app_has_role('monitor')));
CREATE POLICY fact_hint_no_partner ON fact_hint AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON fact_hint TO intake_acts;
