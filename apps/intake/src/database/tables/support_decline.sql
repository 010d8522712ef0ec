ALTER TABLE support_decline ENABLE ROW LEVEL SECURITY;
CREATE POLICY support_decline_read ON support_decline FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = support_decline.return_id));
CREATE POLICY support_decline_system ON support_decline TO intake_projections, intake_worker USING (true);
CREATE POLICY support_decline_for_nobody ON support_decline AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY support_decline_no_partner ON support_decline AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT ON support_decline TO intake_acts, intake_worker;
GRANT SELECT, INSERT, UPDATE (revision, version, services, reason, received_at) ON support_decline TO intake_projections;
