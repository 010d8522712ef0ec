-- A short statement about a country, with its sources.
CREATE TABLE brief_entry (
  entry_id uuid PRIMARY KEY,
  country text NOT NULL,
  topic text NOT NULL,
  region text,
  kind text NOT NULL CONSTRAINT brief_entry_kind CHECK (kind IN ('evidence', 'position')),
  text text NOT NULL,
  -- Passages are never deleted.
  passage_ids uuid[] NOT NULL,
  outside_source jsonb,
  -- Set for an entry that ships with the product. The digest shows whether a release has changed it.
  starter_id text UNIQUE,
  starter_digest text,
  revision integer NOT NULL,
  added_at timestamptz NOT NULL,
  -- Null for a starter entry that no analyst has edited or removed. Only such an entry follows later releases.
  written_by text,
  checked_at timestamptz,
  checked_by text,
  -- A removed entry keeps its row, so that an upgrade does not bring it back.
  removed_at timestamptz,
  CONSTRAINT brief_entry_has_source CHECK (cardinality(passage_ids) > 0 OR outside_source IS NOT NULL)
);
CREATE INDEX brief_entry_of_country ON brief_entry (country) WHERE removed_at IS NULL;
