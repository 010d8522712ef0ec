-- Refused cases that were never closed return to the worklist if the person still waits. Offices get 30 days before any is overdue.
UPDATE planned_return p
SET refusal_grace_until = guard_now() + interval '30 days', next_change_at = guard_now()
WHERE p.state IN ('refused', 'withdrawn') AND after_refusal(p) IS NOT NULL;
