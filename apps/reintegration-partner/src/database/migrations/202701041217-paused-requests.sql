-- Requests are paused while a legal bar or a hold may prevent the return.
ALTER TABLE support_case
  ADD COLUMN paused boolean NOT NULL DEFAULT false,
  ADD COLUMN pause_version integer NOT NULL DEFAULT 0,
  ADD COLUMN checked_revision integer NOT NULL DEFAULT 0,
  ADD COLUMN revision_to_check integer NOT NULL DEFAULT 0;
COMMENT ON COLUMN support_case.paused IS 'What intake said last. It has no effect after departure';
COMMENT ON COLUMN support_case.checked_revision IS 'The newest revision for which intake said whether it is paused';
COMMENT ON COLUMN support_case.revision_to_check IS 'No partner is newly asked until checked_revision reaches this';

ALTER TABLE offer
  ADD COLUMN pause text CONSTRAINT offer_pause CHECK (pause IN ('shown', 'hidden')),
  ADD COLUMN withheld boolean NOT NULL DEFAULT false;
COMMENT ON COLUMN offer.pause IS 'shown: its partner reads that it is paused. hidden: its partner was never asked, and cannot see it';
COMMENT ON COLUMN offer.withheld IS 'Its e-mail and deadline wait for intake''s check, or for the end of a pause';

ALTER TABLE letter ADD COLUMN news text CONSTRAINT letter_news CHECK (news IN ('pause-ended', 'arrival-time'));
