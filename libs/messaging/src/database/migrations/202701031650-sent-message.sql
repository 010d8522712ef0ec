CREATE TABLE sent_message (
  created_at timestamptz NOT NULL,
  outbox_id uuid NOT NULL,
  case_ref uuid,
  exchange text NOT NULL,
  routing_key text NOT NULL,
  headers jsonb NOT NULL,
  body bytea NOT NULL,
  PRIMARY KEY (created_at, outbox_id)
)
WITH (toast_tuple_target = 8160);
CREATE INDEX sent_message_case ON sent_message (case_ref) WHERE case_ref IS NOT NULL;
COMMENT ON TABLE sent_message IS 'Outbox rows that the broker confirmed, kept for some days in case it loses them';
COMMENT ON COLUMN sent_message.case_ref IS 'Set if the message names exactly one case; erasing that case deletes the row';
