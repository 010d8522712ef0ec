-- Referred people and travellers on returns that may still take place, who share a blind-index token that calls for a comparison.
CREATE VIEW referral_candidate AS
SELECT DISTINCT r.referral_id, t.return_id, t.person_ref, p.case_ref, p.organisation AS authority, n.role AS person_role
FROM referral_token r
  JOIN person_token t ON t.token = r.token AND (t.tentative OR r.tentative OR t.identifying AND r.identifying)
  JOIN person n ON n.person_ref = t.person_ref AND n.left_at IS NULL
  JOIN planned_return p ON p.return_id = t.return_id
WHERE p.state NOT IN ('draft', 'withdrawn', 'closed', 'arrived', 'in-follow-up')
  AND NOT EXISTS (SELECT FROM referral_match m WHERE m.referral_id = r.referral_id AND m.person_ref = t.person_ref);
