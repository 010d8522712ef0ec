CREATE TRIGGER account_person_settles AFTER INSERT ON account_person REFERENCING NEW TABLE AS linked FOR EACH STATEMENT
  EXECUTE FUNCTION reevaluate_after_account_link();

ALTER TABLE account_person ENABLE ROW LEVEL SECURITY;
CREATE POLICY account_person_claim ON account_person FOR INSERT TO intake_acts
  WITH CHECK (
    recorded_by = (SELECT current_setting('app.user_id', true))
    AND (
      user_id = (SELECT current_setting('app.user_id', true))
      AND person LIKE 'claim:%'
      OR person LIKE 'link:%'
      AND (SELECT app_has_role('operator'))
    )
  );
CREATE POLICY account_person_links ON account_person FOR SELECT TO intake_acts
  USING (person LIKE 'link:%' AND (SELECT app_has_role('operator')));
CREATE POLICY account_person_for_nobody ON account_person AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT ON account_person TO intake_acts;
