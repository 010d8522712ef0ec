-- The lead and receiving partners learn the arrival time when it is booked.
ALTER TABLE support_case ADD COLUMN arrival_shared boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN support_case.arrival_shared IS 'Intake reports the return as approved and booked, with consent CN-02';

ALTER TABLE offer
  ADD COLUMN arrives_at timestamptz,
  ADD COLUMN arrival_zone text;
COMMENT ON COLUMN offer.arrives_at IS 'The booked arrival time, while this partner may know it';
CREATE INDEX offer_booked ON offer (arrives_at) WHERE arrives_at IS NOT NULL;
