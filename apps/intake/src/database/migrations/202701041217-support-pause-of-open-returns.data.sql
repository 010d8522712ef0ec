-- The worker derives these cases again, and pauses the support requests of those that are barred or held.
-- Partners of approved returns learn the booked arrival time.
UPDATE planned_return SET next_change_at = guard_now() WHERE state IN ('blocked', 'suspended', 'approved');
