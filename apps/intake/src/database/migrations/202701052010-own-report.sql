CREATE TABLE year_figures (
  year integer PRIMARY KEY,
  figures jsonb NOT NULL,
  counted_at timestamptz NOT NULL
);

ALTER TABLE return_revision
  ADD COLUMN stated_gender text GENERATED ALWAYS AS (facts ->> 'gender') STORED,
  ADD COLUMN stated_age_band text GENERATED ALWAYS AS (facts ->> 'ageBand') STORED,
  ADD COLUMN stated_basis text GENERATED ALWAYS AS (facts ->> 'returnBasis') STORED;
COMMENT ON COLUMN return_revision.stated_gender IS 'This and the next two columns spare the report from decompressing the facts';
