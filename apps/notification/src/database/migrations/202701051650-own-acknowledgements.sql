ALTER TABLE alert ADD COLUMN parties text[];
COMMENT ON COLUMN alert.parties IS 'The organisations and invited accounts that have acknowledged; null of an acknowledged alert: everybody';

ALTER TABLE alert ADD COLUMN early_escalation integer;
COMMENT ON COLUMN alert.early_escalation IS 'The number of the escalation that came before its deadline, because no recipient was reached';

ALTER TABLE alert_audience ADD COLUMN settled_for text[] NOT NULL DEFAULT '{}';
COMMENT ON COLUMN alert_audience.settled_for IS 'The parties of an acknowledged alert. A row without them costs a list time, nothing else.';

CREATE TABLE booked_departure (
  case_ref uuid PRIMARY KEY,
  departs_at timestamptz,
  said_at timestamptz NOT NULL
);
COMMENT ON COLUMN booked_departure.departs_at IS 'Null once the journey is cancelled';
