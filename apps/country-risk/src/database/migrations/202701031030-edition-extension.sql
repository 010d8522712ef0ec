-- One analyst's confirmation that an annual edition is still the newest. With a second analyst's it extends the edition.
CREATE TABLE edition_extension (
  edition_extension_id uuid PRIMARY KEY,
  publisher text NOT NULL,
  edition text NOT NULL,
  reference_end date NOT NULL,
  indicators text[] NOT NULL,
  -- The total, including earlier extensions.
  months integer NOT NULL CONSTRAINT edition_extension_months CHECK (months IN (3, 6, 9, 12)),
  source text NOT NULL,
  asked_by text NOT NULL,
  asked_person text,
  asked_at timestamptz NOT NULL,
  confirmed_source text,
  confirmed_by text,
  confirmed_at timestamptz,
  CONSTRAINT edition_extension_confirmed CHECK (num_nulls(confirmed_source, confirmed_by, confirmed_at) IN (0, 3)),
  CONSTRAINT edition_extension_second CHECK (confirmed_by <> asked_by),
  CONSTRAINT edition_extension_in_time CHECK (confirmed_at < asked_at + interval '72 hours')
);
