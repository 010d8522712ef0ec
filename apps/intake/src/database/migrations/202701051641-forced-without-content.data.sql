-- A forced return needs content in its risk assessment, safety plan and senior review (G-15). Approvals without it are suspended.
SELECT reevaluate_approvals(ARRAY(
  SELECT p.return_id
  FROM planned_return p
    JOIN return_revision v USING (return_id, revision)
  WHERE p.state IN ('approved', 'under-review') AND missing_content(v) <> '{}'
));
-- The worker derives the state of undecided cases again, and which signatures they need.
UPDATE planned_return p
SET next_change_at = guard_now()
WHERE p.state IN ('blocked', 'awaiting-support', 'ready-for-decision', 'suspended') AND kinds_without_content(p.return_id) <> '{}';
