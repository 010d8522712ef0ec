ALTER TABLE arrival_hour ENABLE ROW LEVEL SECURITY;
CREATE POLICY arrival_hour_seen ON arrival_hour FOR SELECT
  USING (EXISTS (SELECT FROM confirmation k WHERE k.case_ref = arrival_hour.case_ref AND k.lead AND k.state = 'standing'));
CREATE POLICY arrival_hour_system ON arrival_hour USING ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON arrival_hour TO reintegration_partner_app;
