-- The tables of data format 1. Do not edit: change tables with a file in migrations/.

-- Written in the transaction of the action. A single leader numbers and signs the entries later.
CREATE TABLE audit_entry (
  audit_entry_id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  recorded_at timestamptz NOT NULL,
  action text NOT NULL,
  actor text NOT NULL,
  organisation text NOT NULL,
  roles text[] NOT NULL,
  subject text NOT NULL,
  detail jsonb NOT NULL
);
CREATE INDEX audit_entry_subject ON audit_entry (subject, recorded_at, audit_entry_id);
CREATE INDEX audit_entry_actor ON audit_entry (actor, recorded_at, audit_entry_id);
CREATE INDEX audit_entry_recorded ON audit_entry (recorded_at, audit_entry_id);
CREATE INDEX audit_entry_organisation ON audit_entry (organisation, recorded_at, audit_entry_id) WHERE organisation <> 'system';

CREATE TABLE audit_pending (
  audit_entry_id bigint PRIMARY KEY
)
WITH (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 2000, autovacuum_vacuum_insert_threshold = -1,
  autovacuum_analyze_scale_factor = 0, autovacuum_analyze_threshold = 100000);

-- Keeps the hashed bytes beside the entry, so that the verifier can say what was changed.
CREATE TABLE audit_leaf (
  leaf_index bigint PRIMARY KEY,
  audit_entry_id bigint NOT NULL CONSTRAINT audit_leaf_once UNIQUE,
  leaf_hash bytea NOT NULL CONSTRAINT audit_leaf_hash CHECK (octet_length(leaf_hash) = 32),
  entry bytea NOT NULL CONSTRAINT audit_leaf_entry CHECK (octet_length(entry) >= 1 AND octet_length(entry) <= 65535)
);

-- Full tiles only. `above` holds the inner hashes, so that a proof need not hash the tile again.
CREATE TABLE audit_tile (
  level smallint NOT NULL,
  tile_index bigint NOT NULL,
  root bytea NOT NULL CONSTRAINT audit_tile_root CHECK (octet_length(root) = 32),
  hashes bytea NOT NULL CONSTRAINT audit_tile_full CHECK (octet_length(hashes) = 8192),
  above bytea NOT NULL CONSTRAINT audit_tile_above CHECK (octet_length(above) = 8160),
  PRIMARY KEY (level, tile_index)
);
ALTER TABLE audit_tile ALTER hashes SET STORAGE EXTERNAL;
ALTER TABLE audit_tile ALTER above SET STORAGE EXTERNAL;

CREATE TABLE audit_checkpoint (
  number bigint PRIMARY KEY,
  size bigint NOT NULL CONSTRAINT audit_checkpoint_size UNIQUE,
  root bytea NOT NULL CONSTRAINT audit_checkpoint_root CHECK (octet_length(root) = 32),
  note text NOT NULL
);

CREATE TABLE audit_cosignature (
  size bigint NOT NULL REFERENCES audit_checkpoint (size),
  witness text NOT NULL,
  line text NOT NULL,
  PRIMARY KEY (size, witness)
);
