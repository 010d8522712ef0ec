-- A refusal on a linked case now needs a second signature. Approvals with only one are suspended.
SELECT suspend_approval(p.return_id, a.approval_id, '{G-01,refused-before}')
FROM planned_return p
  CROSS JOIN LATERAL (SELECT x.* FROM approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) a
WHERE p.state IN ('approved', 'under-review')
  AND NOT EXISTS (SELECT FROM approval_suspension s WHERE s.return_id = p.return_id AND s.approval_id = a.approval_id)
  AND is_refused_on_linked_case(p.return_id)
  AND 'G-01' = ANY (signature_obstacles(p.return_id, a.decision_revision, a.attempt));
