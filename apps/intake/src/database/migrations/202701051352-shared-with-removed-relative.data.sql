-- Suspends the approvals of people who share a partner or journey with a relative who was removed from their family.
SELECT suspend_approval(p.return_id, a.approval_id, '{shared-with-removed-relative}')
FROM planned_return p
  CROSS JOIN LATERAL (SELECT x.approval_id FROM approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) a
WHERE p.state IN ('approved', 'under-review')
  AND NOT EXISTS (SELECT FROM approval_suspension s WHERE s.return_id = p.return_id AND s.approval_id = a.approval_id)
  AND shares_with_removed_relative(p.return_id);
