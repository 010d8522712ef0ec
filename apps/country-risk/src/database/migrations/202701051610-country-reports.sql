-- One edition of a report on countries. Only its passages are stored, not the file.
CREATE TABLE country_report (
  report_id uuid PRIMARY KEY,
  publisher text NOT NULL,
  title text NOT NULL,
  published_on date NOT NULL,
  language text NOT NULL,
  countries text[] NOT NULL,
  licence text,
  address text,
  -- SHA-256 of an uploaded file, or of a fetched note's title and passages.
  checksum text NOT NULL,
  pages integer,
  passage_count integer NOT NULL,
  -- For a fetched note, the GOV.UK paths of the note and of the publication that lists it.
  feed_path text,
  feed_publication text,
  status text NOT NULL CONSTRAINT country_report_status CHECK (status IN ('current', 'replaced', 'withdrawn')),
  replaced_by uuid REFERENCES country_report,
  outdated_at timestamptz,
  outdated_by text,
  withdrawal_reason text,
  kept_in_use boolean NOT NULL,
  added_at timestamptz NOT NULL,
  added_by text NOT NULL,
  CONSTRAINT country_report_outdated CHECK ((status = 'current') = (outdated_at IS NULL) AND (status <> 'current' OR NOT kept_in_use)),
  CONSTRAINT country_report_replaced CHECK ((status = 'replaced') = (replaced_by IS NOT NULL) AND replaced_by <> report_id)
);
CREATE INDEX country_report_countries ON country_report USING gin (countries);
CREATE INDEX country_report_checksum ON country_report (checksum);

CREATE TABLE report_passage (
  passage_id uuid PRIMARY KEY,
  report_id uuid NOT NULL REFERENCES country_report,
  position integer NOT NULL,
  heading text,
  page integer,
  -- The publisher's own number.
  paragraph text,
  text text NOT NULL,
  footnotes text[] NOT NULL,
  heading_words tsvector NOT NULL,
  words tsvector NOT NULL,
  UNIQUE (report_id, position)
);

-- The passages in which each word stem of a report occurs. A GIN index holds no frequencies, so ranking by rarity would have to read
-- every passage that has any word of a question.
CREATE TABLE report_word (
  report_id uuid NOT NULL REFERENCES country_report,
  stem text COLLATE "C" NOT NULL,
  positions integer[] NOT NULL,
  -- For each position, the stem's frequency in relation to the passage's length.
  strengths real[] NOT NULL,
  passage_count integer NOT NULL GENERATED ALWAYS AS (cardinality(positions)) STORED,
  PRIMARY KEY (stem, report_id) INCLUDE (passage_count)
);
