-- `retracted` is a partner's retraction, and `mistaken` the confirmation that it took out of force.
ALTER TABLE arrival_event
  DROP CONSTRAINT arrival_event_kind,
  ADD CONSTRAINT arrival_event_kind
    CHECK (kind IN ('confirmed', 'missed', 'follow-up', 'follow-up-overdue', 'concern', 'retracted', 'mistaken'));
