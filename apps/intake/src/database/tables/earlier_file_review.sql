CREATE TRIGGER earlier_file_review_questions BEFORE INSERT ON earlier_file_review FOR EACH ROW EXECUTE FUNCTION stamp_reviewed_questions();

ALTER TABLE earlier_file_review ENABLE ROW LEVEL SECURITY;
CREATE POLICY earlier_file_review_read ON earlier_file_review FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = earlier_file_review.return_id));
CREATE POLICY earlier_file_review_record ON earlier_file_review FOR INSERT TO intake_acts
  WITH CHECK (
    reviewed_by = (SELECT current_setting('app.user_id', true))
    AND (SELECT app_has_role('senior-officer'))
    AND EXISTS (SELECT FROM planned_return p WHERE p.return_id = earlier_file_review.return_id)
  );
CREATE POLICY earlier_file_review_for_nobody ON earlier_file_review AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY earlier_file_review_no_partner ON earlier_file_review AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT, INSERT ON earlier_file_review TO intake_acts;
