CREATE TRIGGER alert_left_group AFTER UPDATE OF group_id ON alert FOR EACH ROW WHEN (old.group_id IS NOT NULL AND new.group_id IS NULL)
  EXECUTE FUNCTION list_outside_group();
CREATE TRIGGER alert_not_for_barred BEFORE INSERT OR UPDATE OF audience ON alert FOR EACH ROW WHEN (new.case_ref IS NOT NULL
  AND new.state <> 'closed') EXECUTE FUNCTION refuse_barred_audience();
CREATE TRIGGER alert_settled AFTER UPDATE OF state, parties ON alert FOR EACH ROW WHEN (old.state <> new.state
  OR old.parties IS DISTINCT FROM new.parties) EXECUTE FUNCTION update_open_alert_index();

ALTER TABLE alert ENABLE ROW LEVEL SECURITY;
CREATE POLICY alert_own ON alert USING ((SELECT acts_for_the_system()) OR sees_alert(alert_id, group_id));
CREATE POLICY alert_raised ON alert AS RESTRICTIVE FOR INSERT WITH CHECK ((SELECT acts_for_the_system()));

GRANT SELECT, INSERT, UPDATE ON alert TO notification_app;
