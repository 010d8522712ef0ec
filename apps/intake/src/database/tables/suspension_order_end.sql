CREATE TRIGGER suspension_order_end_wakes AFTER INSERT ON suspension_order_end FOR EACH ROW EXECUTE FUNCTION refresh_after_order_ended();

ALTER TABLE suspension_order_end ENABLE ROW LEVEL SECURITY;
CREATE POLICY suspension_order_end_read ON suspension_order_end FOR SELECT TO intake_acts, intake_projections, intake_worker USING (true);
CREATE POLICY suspension_order_end_record ON suspension_order_end FOR INSERT TO intake_acts
  WITH CHECK (
    ended_by = (SELECT current_setting('app.user_id', true))
    AND EXISTS (
      SELECT
      FROM suspension_order o
      WHERE o.suspension_order_id = suspension_order_end.suspension_order_id
        AND (
          o.ordered_organisation = (SELECT current_setting('app.organisation', true))
          OR o.ordered_organisation = 'system'
          AND o.organisation <> (SELECT current_setting('app.organisation', true))
        )
        AND app_has_role(o.ordered_role)
    )
  );
CREATE POLICY suspension_order_end_for_nobody ON suspension_order_end AS RESTRICTIVE TO intake_projections, intake_worker
  USING ((SELECT coalesce(current_setting('app.organisation', true), '') IN ('', 'system')));

GRANT SELECT, INSERT ON suspension_order_end TO intake_acts;
GRANT SELECT ON suspension_order_end TO intake_projections, intake_worker;
