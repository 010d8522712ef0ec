-- No role of the service can change or delete a part.
ALTER TABLE decision_document_part ENABLE ROW LEVEL SECURITY;
CREATE POLICY decision_document_part_read ON decision_document_part FOR SELECT TO intake_acts
  USING (has_role_on_case(return_id, '{officer,senior-officer,dpo}', '{representative,guardian}'));
CREATE POLICY decision_document_part_monitored ON decision_document_part FOR SELECT TO intake_acts
  USING (
    CASE
      WHEN part_id IN ('outline', 'frame', 'reasons') THEN is_monitored(return_id)
      WHEN part_id = 'file' OR part_id LIKE 'identity-%' THEN false
      ELSE may_monitor_read_assessment(return_id, part_id, person_ref)
    END
  );
CREATE POLICY decision_document_part_sign ON decision_document_part FOR INSERT TO intake_acts
  WITH CHECK (
    EXISTS (
      SELECT FROM decision d
      WHERE d.return_id = decision_document_part.return_id
        AND d.act_id = decision_document_part.act_id
        AND d.decided_by = (SELECT current_setting('app.user_id', true))
    )
  );

GRANT SELECT, INSERT ON decision_document_part TO intake_acts;
