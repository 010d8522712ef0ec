-- What intake last announced about pausing a return's support request and sharing its arrival time.
ALTER TABLE planned_return
  ADD COLUMN support_paused boolean NOT NULL DEFAULT false,
  ADD COLUMN arrival_shared boolean NOT NULL DEFAULT false,
  ADD COLUMN support_checked_revision integer NOT NULL DEFAULT 0;
