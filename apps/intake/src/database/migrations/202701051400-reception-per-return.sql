-- Returns on one journey may have different partners, so each has its own questions to its lead partner.
ALTER TABLE journey_return
  ADD COLUMN to_accept text[] CONSTRAINT journey_return_to_accept CHECK (to_accept <@ '{receiver,place}'),
  ADD COLUMN to_accept_since integer,
  ADD COLUMN legs_since integer,
  ADD CONSTRAINT journey_return_asked CHECK ((to_accept_since IS NOT NULL) = (coalesce(to_accept, '{}') <> '{}'));
COMMENT ON COLUMN journey_return.to_accept IS 'What the lead partner must accept; null: booked before contacts were compared';
COMMENT ON COLUMN journey_return.to_accept_since IS 'The first version for which an answer counts';
COMMENT ON COLUMN journey_return.legs_since IS 'The first version for which a call to a partner counts; null: this one';

UPDATE journey_return r SET to_accept = '{receiver}', to_accept_since = j.other_receiver_since
FROM journey j
WHERE j.journey_id = r.journey_id AND j.version = r.version AND j.other_receiver_since IS NOT NULL;
ALTER TABLE journey DROP COLUMN other_receiver_since;
