-- Orders contain no personal data, and every case's state depends on them. A senior officer's order binds their own authority; a monitor's
-- can bind any.
CREATE TRIGGER suspension_order_touches AFTER INSERT ON suspension_order FOR EACH ROW EXECUTE FUNCTION suspend_under_order();

ALTER TABLE suspension_order ENABLE ROW LEVEL SECURITY;
CREATE POLICY suspension_order_read ON suspension_order FOR SELECT TO intake_acts, intake_projections, intake_worker USING (true);
CREATE POLICY suspension_order_record ON suspension_order FOR INSERT TO intake_acts
  WITH CHECK (
    ordered_by = (SELECT current_setting('app.user_id', true))
    AND ordered_organisation = (SELECT current_setting('app.organisation', true))
    AND (SELECT app_has_role(suspension_order.ordered_role))
    AND (ordered_role = 'monitor' OR organisation = (SELECT current_setting('app.organisation', true)))
  );
CREATE POLICY suspension_order_for_nobody ON suspension_order AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT ON suspension_order TO intake_acts;
GRANT SELECT ON suspension_order TO intake_projections, intake_worker;
