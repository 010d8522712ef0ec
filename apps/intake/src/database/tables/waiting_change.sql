ALTER TABLE waiting_change ENABLE ROW LEVEL SECURITY;
CREATE POLICY waiting_change_own ON waiting_change TO intake_acts
  USING (
    (SELECT app_has_role('officer') OR app_has_role('senior-officer'))
    AND EXISTS (
      SELECT FROM planned_return p
      WHERE p.return_id = waiting_change.return_id AND p.organisation = (SELECT current_setting('app.organisation', true))
    )
  );
-- The subject access export includes waiting changes.
CREATE POLICY waiting_change_export ON waiting_change FOR SELECT TO intake_acts
  USING (
    (SELECT app_has_role('dpo') OR app_has_role('representative'))
    AND EXISTS (SELECT FROM planned_return p WHERE p.return_id = waiting_change.return_id)
  );
CREATE POLICY waiting_change_no_partner ON waiting_change AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));
CREATE POLICY waiting_change_unseen ON waiting_change AS RESTRICTIVE TO intake_acts USING ((SELECT NOT app_has_role('monitor')));
CREATE POLICY waiting_change_for_nobody ON waiting_change AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT, UPDATE, DELETE ON waiting_change TO intake_acts;
