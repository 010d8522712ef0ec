ALTER TABLE party ENABLE ROW LEVEL SECURITY;
CREATE POLICY party_own ON party TO intake_acts
  USING (
    organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT app_has_role('officer') OR app_has_role('senior-officer') OR app_has_role('identifier') OR app_has_role('dpo'))
  );
CREATE POLICY party_read ON party FOR SELECT TO intake_acts USING (EXISTS (SELECT FROM planned_return p WHERE p.party_id = party.party_id));
CREATE POLICY party_system ON party FOR SELECT TO intake_projections, intake_worker USING (true);
CREATE POLICY party_for_nobody ON party AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY party_no_partner ON party AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON party TO intake_acts;
GRANT SELECT ON party TO intake_projections, intake_worker;
