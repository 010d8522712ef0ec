-- Whoever dropped a grave fact without evidence may no longer sign. Approvals with such a signature are suspended.
SELECT reevaluate_approvals(ARRAY(
  SELECT p.return_id
  FROM planned_return p
    CROSS JOIN LATERAL (SELECT x.* FROM approval x WHERE x.return_id = p.return_id ORDER BY x.seq DESC LIMIT 1) a
  WHERE p.state IN ('approved', 'under-review') AND has_barred_signer(p.return_id, a.decision_revision, a.attempt)
));
-- The worker derives again whose turn it is, because a first signature may no longer count.
UPDATE planned_return SET next_change_at = guard_now() WHERE state = 'ready-for-decision' AND 'T-06' = ANY (state_reasons);
