-- No role of the service can change or delete a signed version, its parts or its sources.
ALTER TABLE assessment ENABLE ROW LEVEL SECURITY;
CREATE POLICY assessment_read ON assessment FOR SELECT TO intake_acts USING (may_read_assessment(return_id) OR is_monitored(return_id));
CREATE POLICY assessment_sign ON assessment FOR INSERT TO intake_acts
  WITH CHECK (
    has_role_on_case(return_id, '{assessor}', '{assessor}')
    AND signed_by = (SELECT current_setting('app.user_id', true))
    AND EXISTS (
      SELECT FROM evidence e
      WHERE e.return_id = assessment.return_id AND e.evidence_id = assessment.evidence_id AND e.kind = 'EV-01' AND e.issuer_user = signed_by
    )
  );

GRANT SELECT, INSERT ON assessment TO intake_acts;
