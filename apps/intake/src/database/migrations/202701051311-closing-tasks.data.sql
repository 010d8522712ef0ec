-- The worker derives these cases again, so that those with nothing left to do get the task to close them.
UPDATE planned_return SET next_change_at = guard_now() WHERE state IN ('refused', 'withdrawn', 'in-follow-up');
