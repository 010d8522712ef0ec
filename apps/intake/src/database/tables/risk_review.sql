CREATE TRIGGER risk_review_touches_insert AFTER INSERT ON risk_review REFERENCING NEW TABLE AS changed FOR EACH STATEMENT
  EXECUTE FUNCTION reevaluate_changed_returns();

ALTER TABLE risk_review ENABLE ROW LEVEL SECURITY;
CREATE POLICY risk_review_read ON risk_review FOR SELECT TO intake_acts
  USING (EXISTS (SELECT FROM planned_return p WHERE p.return_id = risk_review.return_id));
CREATE POLICY risk_review_system ON risk_review TO intake_projections, intake_worker USING (true);
CREATE POLICY risk_review_for_nobody ON risk_review AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));
CREATE POLICY risk_review_no_partner ON risk_review AS RESTRICTIVE TO intake_acts
  USING ((SELECT coalesce(current_setting('app.roles', true), '') NOT LIKE '%partner-%'));

GRANT SELECT ON risk_review TO intake_acts, intake_worker;
GRANT SELECT, INSERT ON risk_review TO intake_projections;
