-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

-- Nearly empty and always busy, so it is vacuumed by row count. Bodies stay uncompressed in their row, because they are deleted at once.
CREATE TABLE outbox (
  outbox_id uuid PRIMARY KEY,
  exchange text NOT NULL,
  routing_key text NOT NULL,
  headers jsonb NOT NULL,
  body bytea NOT NULL,
  leased_until timestamptz NOT NULL,
  attempts smallint NOT NULL DEFAULT 0,
  created_at timestamptz NOT NULL DEFAULT clock_timestamp()
)
WITH (toast_tuple_target = 8160, autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000, autovacuum_vacuum_insert_threshold
  = -1, autovacuum_analyze_scale_factor = 0, autovacuum_analyze_threshold = 100000, toast.autovacuum_vacuum_scale_factor = 0,
  toast.autovacuum_vacuum_threshold = 4000);
ALTER TABLE outbox ALTER body SET STORAGE EXTERNAL;
CREATE INDEX outbox_leased_until ON outbox (leased_until);

CREATE TABLE inbox (
  message_id uuid PRIMARY KEY,
  handled_at timestamptz NOT NULL
)
WITH (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_insert_scale_factor = 0.05);
CREATE INDEX inbox_handled_at ON inbox (handled_at);

CREATE TABLE dead_letter (
  dead_letter_id uuid PRIMARY KEY,
  death_key text NOT NULL CONSTRAINT dead_letter_once UNIQUE,
  queue text NOT NULL,
  message_id uuid,
  type text NOT NULL,
  reason text NOT NULL,
  error text NOT NULL,
  attempts integer NOT NULL,
  headers jsonb NOT NULL,
  body bytea,
  died_at timestamptz NOT NULL,
  collected_at timestamptz NOT NULL,
  settled_at timestamptz,
  settled_as text CONSTRAINT dead_letter_settled_as CHECK (settled_as IN ('replayed', 'discarded')),
  alert_key text,
  CONSTRAINT dead_letter_settled CHECK ((settled_at IS NULL) = (settled_as IS NULL)),
  CONSTRAINT dead_letter_body_until_settled CHECK (settled_at IS NOT NULL OR body IS NOT NULL)
);
CREATE INDEX dead_letter_open ON dead_letter (died_at, dead_letter_id) WHERE settled_at IS NULL;
CREATE INDEX dead_letter_settled_at ON dead_letter (settled_at) WHERE settled_at IS NOT NULL;
CREATE INDEX dead_letter_alert ON dead_letter (alert_key) WHERE alert_key IS NOT NULL;
CREATE INDEX dead_letter_untold ON dead_letter (died_at) WHERE settled_at IS NULL AND alert_key IS NULL;

CREATE TABLE dead_letter_act (
  dead_letter_act_id uuid PRIMARY KEY,
  dead_letter_id uuid NOT NULL,
  act text NOT NULL CONSTRAINT dead_letter_act_kind CHECK (act IN ('shown', 'replayed', 'discarded')),
  acted_by text NOT NULL,
  organisation text NOT NULL,
  acted_at timestamptz NOT NULL,
  why text
);
CREATE INDEX dead_letter_act_letter ON dead_letter_act (dead_letter_id, acted_at);
