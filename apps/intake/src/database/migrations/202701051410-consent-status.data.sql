-- A refusal of the return from before a corrected identity now applies to the person's linked cases.
SELECT suspend_linked_approvals(ARRAY(SELECT DISTINCT return_id FROM person WHERE left_at IS NOT NULL));

-- Indexing a person again sends the deletion notices that are due for their case.
INSERT INTO person_to_index
SELECT n.person_ref
FROM person n
  JOIN person_identity USING (person_ref)
WHERE n.left_at IS NULL
  AND EXISTS (
    SELECT FROM consent k
      CROSS JOIN LATERAL consent_status(k.person_ref, k.code) s
    WHERE k.person_ref = n.person_ref AND k.code IN ('CN-02', 'CN-04') AND s.status IN ('needs-guardian', 'refused-on-linked-case')
  )
ON CONFLICT DO NOTHING;

-- Withdrawn consent now revokes a package that awaits its answer.
UPDATE referral SET next_change_at = guard_now() WHERE referral_id IN (SELECT referral_id FROM referral_record WHERE kind = 'package');
